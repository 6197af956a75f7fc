package io.intarsia.maintain.cache;

import io.intarsia.boot.qemu.ScratchDirectory;
import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.bytes.work.Waits;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A temporary host directory for the work that the images of one command share. Images get hard
 * links to its files, or copies in a VM. It stops growing at a quarter of the free space.
 * Thread-safe.
 */
public final class PackageCache implements Closeable {
  /** Keeps nothing. */
  public static final PackageCache NONE = new PackageCache(null);

  private final @Nullable Path temporary;
  private final Map<String, Shelf> shelves = new ConcurrentHashMap<>();
  private long freeBytes;
  private long count;
  private @Nullable ScratchDirectory guard;
  private @Nullable Path directory;

  /** The files under one key. Whoever holds the lock may add some. */
  static final class Shelf {
    final Lock lock = new ReentrantLock();

    /** By their path in an image's {@code /run/cache}. */
    final Map<String, Path> files = new ConcurrentHashMap<>();

    /** What the files' producer has reported; null before the first one has finished. */
    volatile @Nullable String result;

    volatile @Nullable AptLists aptLists;

    void lock() throws IOException {
      Waits.await("another image's download", lock::lockInterruptibly);
    }
  }

  /**
   * @param temporary must be the parent of the directories that get links; null to keep nothing
   */
  public PackageCache(@Nullable Path temporary) {
    this.temporary = temporary;
  }

  boolean isEnabled() {
    return temporary != null;
  }

  /** Null if nothing is kept. */
  @Nullable Shelf shelf(String key) {
    return temporary == null ? null : shelves.computeIfAbsent(key, _ -> new Shelf());
  }

  /**
   * Has the host create a file, unless it has done so under this key. Returns what {@code create}
   * returned then.
   */
  public String once(String key, Path file, IoFunction<Path, String> create) throws IOException {
    Shelf shelf = shelf(key);
    if (shelf == null) {
      return create.apply(file);
    }
    shelf.lock();
    try {
      String result = shelf.result;
      if (result != null) {
        Files.createLink(file, shelf.files.values().iterator().next());
        return result;
      }
      result = create.apply(file);
      Path kept = allocate(Files.size(file));
      if (kept != null) {
        shelf.files.put("", Files.createLink(kept, file));
        shelf.result = result;
      }
      return result;
    } finally {
      shelf.lock.unlock();
    }
  }

  /** The name for a new file of this size; null if there is no room for it. */
  synchronized @Nullable Path allocate(long bytes) throws IOException {
    if (directory == null) {
      guard = ScratchDirectory.create();
      directory = Files.createTempDirectory(temporary, "intarsia-shared-").toAbsolutePath();
      guard.deleteIfKilled(directory);
      freeBytes = Files.getFileStore(directory).getUsableSpace() / 4;
    }
    if (bytes > freeBytes) {
      return null;
    }
    freeBytes -= bytes;
    return directory.resolve(Long.toString(++count));
  }

  @Override
  public synchronized void close() throws IOException {
    try (ScratchDirectory _ = guard) {
      if (directory != null) {
        FileTrees.delete(directory);
      }
    }
  }
}
