package io.intarsia.remote.client;

import io.intarsia.bytes.file.CacheTag;
import io.intarsia.bytes.file.FileTrees;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A scratch directory that an interrupted task finds again when it is rerun. Only one process holds
 * it at a time.
 */
public final class Scratch implements Closeable {
  private final Path directory;
  private final Path lockFile;
  private final FileChannel lock;

  private Scratch(Path directory, Path lockFile, FileChannel lock) {
    this.directory = directory;
    this.lockFile = lockFile;
    this.lock = lock;
  }

  /**
   * Locks the directory of a task.
   *
   * @param parent holds nothing but such directories, and is tagged as a cache
   * @param task identifies the task
   */
  public static Scratch of(Path parent, String task) throws IOException {
    Files.createDirectories(
        parent, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    CacheTag.add(parent);
    String name = UUID.nameUUIDFromBytes(task.getBytes(StandardCharsets.UTF_8)).toString();
    Scratch found = take(parent, name);
    while (found == null) {
      found =
          take(parent, UUID.randomUUID().toString()); // another process is running the same task
    }
    return found;
  }

  private static @Nullable Scratch take(Path parent, String name) throws IOException {
    Path lockFile = parent.resolve(name + ".lock");
    FileChannel channel =
        FileChannel.open(lockFile, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    FileLock lock = channel.tryLock();
    if (lock == null) {
      channel.close();
      return null;
    }
    return new Scratch(parent.resolve(name), lockFile, channel);
  }

  public Path directory() {
    return directory;
  }

  /** Deletes the contents after the task has finished. */
  public void clear() throws IOException {
    FileTrees.delete(directory);
    Files.deleteIfExists(lockFile);
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
