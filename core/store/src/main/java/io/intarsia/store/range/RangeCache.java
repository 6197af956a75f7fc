package io.intarsia.store.range;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.bytes.file.CacheTag;
import io.intarsia.store.blob.DirectoryBlobs;
import io.intarsia.store.cache.CacheProblem;
import io.intarsia.store.cache.CacheWarnings;
import io.intarsia.store.cache.SpaceWatch;
import io.intarsia.store.error.StoreFullException;
import io.intarsia.store.frame.TwinCrc;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An LRU cache of ranges of immutable objects, one checksummed file each. Thread-safe, and may be
 * shared by several processes.
 */
public final class RangeCache {
  private static final int CHECKSUM_BYTES = 8;

  private final Path directory;
  private final long maxBytes;
  private final CacheSpace space;
  private final SuspectObjects suspects = new SuspectObjects();
  private final AtomicReference<@Nullable IOException> writeFailure = new AtomicReference<>();

  public RangeCache(Path directory, long maxBytes) {
    this.directory = directory;
    this.maxBytes = maxBytes;
    this.space = new CacheSpace(directory, maxBytes);
    CacheTag.add(directory);
  }

  @FunctionalInterface
  public interface Source {
    byte[] read(String object, long position, int length) throws IOException;

    /** Invalidates an object after a bad read; returns false if this source does not cache. */
    default boolean renew(String object) {
      return false;
    }
  }

  /** For a {@link SpaceWatch}, which then adapts the limit to the free space of the disk. */
  public SpaceWatch.Cache yieldingTo(LongSupplier freeBytes) {
    return new FreeSpaceLimit(space, maxBytes, freeBytes);
  }

  /** Wraps a source with this cache. */
  public Source wrap(Source source) {
    return new Source() {
      @Override
      public byte[] read(String object, long position, int length) throws IOException {
        return RangeCache.this.read(object, position, length, source);
      }

      @Override
      public boolean renew(String object) {
        source.renew(object);
        distrust(object);
        return true;
      }
    };
  }

  /** A range of an object, from the cache or, the first time, from the source. */
  public byte[] read(String object, long position, int length, Source source) throws IOException {
    byte[] known = known(object, position, length);
    if (known != null) {
      return known;
    }
    byte[] read = source.read(object, position, length);
    store(name(object, position, length), read);
    suspects.renewed(object, position, length);
    return read;
  }

  /** A range of an object, if it is in the cache. */
  public byte @Nullable [] known(String object, long position, int length) {
    return suspects.covers(object, position, length)
        ? null
        : known(file(name(object, position, length)), length);
  }

  /** Refetches each range of an object once, after a reader found wrong bytes in it. */
  public void distrust(String object) {
    suspects.add(object, System.nanoTime());
  }

  /** Whether a range must come from the bucket, not from another cache. */
  public boolean isDistrusted(String object, long position, int length) {
    return suspects.covers(object, position, length);
  }

  /** The last failure to cache a range since the previous call, if any. */
  public @Nullable IOException takeWriteFailure() {
    return writeFailure.getAndSet(null);
  }

  private static String name(String object, long position, int length) {
    return object.replace('/', '-') + "-" + position + "-" + length;
  }

  /** Starts a prefill; only one may run at a time. */
  public FilledRanges fill() throws IOException {
    return new FilledRanges(this, space, directory, maxBytes);
  }

  Path file(String object, long position, int length) {
    return file(name(object, position, length));
  }

  private Path file(String name) {
    return directory.resolve(CacheSpace.folder(name)).resolve(name);
  }

  /** Returns null if the file is missing or damaged. */
  private static byte @Nullable [] known(Path file, int length) {
    byte[] all;
    try {
      all = Files.readAllBytes(file);
    } catch (NoSuchFileException e) {
      return null;
    } catch (IOException e) {
      DebugLog.ignored("cannot read a cached range", e);
      return null;
    }
    if (all.length != length + CHECKSUM_BYTES
        || ByteBuffer.wrap(all).order(ByteOrder.LITTLE_ENDIAN).getLong(length)
            != TwinCrc.of(all, 0, length)) {
      CacheWarnings.report(CacheProblem.damaged(file));
      return null; // the refetched range replaces the file
    }
    touch(file);
    return Arrays.copyOf(all, length);
  }

  /** Best effort: on a read-only disk, the file is just evicted earlier. */
  private static void touch(Path file) {
    try {
      FileTime now = FileTime.from(Instant.now());
      if (Files.getLastModifiedTime(file).compareTo(now) < 0) { // a later time marks a prefill
        Files.setLastModifiedTime(file, now);
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot record the use of a cached range", e);
    }
  }

  /** Best effort: a range that cannot be cached, as on a full disk, is read again. */
  private void store(String name, byte[] read) {
    if (space.isDisabled()) {
      return;
    }
    ByteBuffer all = ByteBuffer.allocate(read.length + CHECKSUM_BYTES);
    all.order(ByteOrder.LITTLE_ENDIAN).put(read).putLong(TwinCrc.of(read, 0, read.length));
    Path file = file(name);
    try {
      space.reserve(name, all.capacity());
      Path folder = directory.resolve(CacheSpace.folder(name));
      Files.createDirectories(folder);
      CacheTag.add(directory);
      Path temporary = Files.createTempFile(folder, CacheSpace.UNFINISHED, null);
      AtomicFile.replace(file, temporary, _ -> Files.write(temporary, all.array()));
    } catch (ClosedByInterruptException e) {
      return; // the reader was interrupted
    } catch (IOException e) {
      DebugLog.ignored("cannot cache a range", e);
      writeFailure.set(e);
      if (DirectoryBlobs.translate(name, e) instanceof StoreFullException) {
        space.evictForFullDisk(name); // others may need the space, and the next range will then fit
      }
    }
  }

  /** Lists ranges as {@code OBJECT-POSITION-LENGTH} (dashes for slashes); returns their size. */
  public long list(Consumer<String> names) throws IOException {
    return space.list(names);
  }
}
