package io.intarsia.library.checkout;

import io.intarsia.bytes.file.AtomicFile;
import io.intarsia.bytes.file.EarlyWriteback;
import io.intarsia.library.error.UnwritableException;
import io.intarsia.store.blob.DirectoryBlobs;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A file that appears atomically: it is written under a temporary name, synced and then renamed.
 * Without the sync, a power failure could leave an empty file, on some file systems in place of the
 * old one.
 */
public final class NewFile implements AutoCloseable {
  private final Path target;
  private final Path temporary;
  private final FileChannel channel;
  private final Sync sync;
  private final @Nullable EarlyWriteback writeback;

  private enum Sync {
    NONE,
    DATA,
    DATA_AND_NAME
  }

  /** The destination of a file; {@code syncs} is false if it can be recreated after a crash. */
  record Target(Path path, boolean syncs) {}

  private NewFile(Path target, Path temporary, FileChannel channel, Sync sync) {
    this.sync = sync;
    this.target = target;
    this.temporary = temporary;
    this.channel = channel;
    this.writeback =
        sync == Sync.DATA_AND_NAME
            ? new EarlyWriteback(temporary, () -> channel.force(false))
            : null;
  }

  /**
   * Starts a file for a guest's data. Unless it replaces a file, only its owner can read it. Throws
   * {@link UnwritableException} if the directory does not allow it.
   */
  public static NewFile create(Path target) throws IOException {
    return create(new Target(target, true));
  }

  static NewFile create(Target target) throws IOException {
    return create(target, "rw-------");
  }

  private static NewFile create(Target target, String newMode) throws IOException {
    OutputGuard.requireUnused(target.path());
    Path absolute = target.path().toAbsolutePath();
    Path name = absolute.getFileName();
    Path temporary =
        absolute.resolveSibling(
            "." + name + ".intarsia-" + Long.toHexString(System.nanoTime()) + ".tmp");
    try {
      FileChannel channel =
          FileChannel.open(
              temporary,
              Set.of(
                  StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE),
              permissions(absolute, newMode));
      temporary.toFile().deleteOnExit();
      return new NewFile(
          absolute, temporary, channel, target.syncs() ? Sync.DATA_AND_NAME : Sync.NONE);
    } catch (FileSystemException e) {
      throw UnwritableException.ofCreation(target.path().toString(), e);
    }
  }

  /** Like {@link #create(Path)}, for a file without secrets, whose mode follows the umask. */
  public static NewFile createShared(Path target) throws IOException {
    return create(new Target(target, true), "rw-rw-rw-");
  }

  /** Starts a file that only its owner can read. Its data is synced, but not its directory. */
  public static NewFile createPrivate(Path target) throws IOException {
    Path temporary = AtomicFile.createTemporary(target);
    FileChannel channel = FileChannel.open(temporary, StandardOpenOption.WRITE);
    return new NewFile(target, temporary, channel, Sync.DATA);
  }

  /** Replaces a file with a text, as {@link #createPrivate} does. */
  public static void writePrivate(Path target, String text) throws IOException {
    try (NewFile next = createPrivate(target)) {
      Channels.newOutputStream(next.channel).write(text.getBytes(StandardCharsets.UTF_8));
      next.keep();
    }
  }

  /**
   * The new file starts with the replaced file's permissions, so it is never readable by more
   * users.
   */
  private static FileAttribute<?> permissions(Path replaced, String newMode) throws IOException {
    return PosixFilePermissions.asFileAttribute(
        Files.isRegularFile(replaced)
            ? Files.getPosixFilePermissions(replaced)
            : PosixFilePermissions.fromString(newMode));
  }

  /** The file's path until it is renamed. */
  public Path temporary() {
    return temporary;
  }

  public FileChannel channel() {
    return channel;
  }

  /**
   * Lets data leave the page cache once it is synced. The kernel then reuses those pages, which is
   * faster than taking new ones, and evicts no other data.
   */
  void dropFromCache() {
    if (writeback != null) {
      writeback.dropFromCache();
    }
  }

  /** Renames the file into place, replacing any existing file. What it syncs is then durable. */
  public void keep() throws IOException {
    if (writeback != null) {
      writeback.finish();
    }
    if (sync != Sync.NONE) {
      channel.force(sync == Sync.DATA_AND_NAME);
    }
    channel.close();
    AtomicFile.replace(target, temporary, _ -> OutputGuard.requireUnused(target));
    syncDirectory();
  }

  /** A writable directory is not necessarily readable, and then cannot be synced. */
  private void syncDirectory() throws IOException {
    Path directory = target.getParent();
    if (sync == Sync.DATA_AND_NAME && directory != null && Files.isReadable(directory)) {
      DirectoryBlobs.syncDirectory(directory);
    }
  }

  @Override
  public void close() throws IOException {
    if (writeback != null) {
      writeback.close();
    }
    try {
      channel.close();
    } finally {
      Files.deleteIfExists(temporary);
    }
  }
}
