package io.intarsia.library.checkout;

import io.intarsia.bytes.DirectFile;
import io.intarsia.bytes.EarlyWriteback;
import io.intarsia.library.error.UnwritableException;
import io.intarsia.store.blob.DirectoryBlobs;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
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
  private final boolean syncs;
  private final @Nullable EarlyWriteback writeback;
  private boolean kept;

  /** The destination of a file; {@code syncs} is false if it can be recreated after a crash. */
  record Target(Path path, boolean syncs) {}

  private NewFile(Path target, Path temporary, FileChannel channel, boolean syncs) {
    this.syncs = syncs;
    this.target = target;
    this.temporary = temporary;
    this.channel = channel;
    this.writeback = syncs ? EarlyWriteback.start(temporary) : null;
  }

  /** Starts a file; throws {@link UnwritableException} if the directory does not allow it. */
  public static NewFile create(Path target) throws IOException {
    return create(new Target(target, true));
  }

  static NewFile create(Target target) throws IOException {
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
              permissions(absolute));
      temporary.toFile().deleteOnExit();
      return new NewFile(absolute, temporary, channel, target.syncs());
    } catch (FileSystemException e) {
      throw UnwritableException.ofCreation(target.path().toString(), e);
    }
  }

  /**
   * The new file starts with the replaced file's permissions, so it is never readable by more
   * users.
   */
  private static FileAttribute<?>[] permissions(Path replaced) throws IOException {
    return Files.isRegularFile(replaced)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(Files.getPosixFilePermissions(replaced))
        }
        : new FileAttribute<?>[0];
  }

  /** The file's path until it is renamed. */
  public Path temporary() {
    return temporary;
  }

  public FileChannel channel() {
    return channel;
  }

  /** Opens the same file for direct I/O. */
  DirectFile direct() {
    return DirectFile.open(temporary, channel);
  }

  /**
   * Renames the file into place, replacing any existing file. If it syncs, data and name are then
   * durable.
   */
  public void keep() throws IOException {
    stopWriteback();
    if (syncs) {
      channel.force(true);
    }
    channel.close();
    OutputGuard.requireUnused(target);
    Files.move(
        temporary, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    kept = true;
    syncDirectory();
  }

  /** A writable directory is not necessarily readable, and then cannot be synced. */
  private void syncDirectory() throws IOException {
    Path directory = target.getParent();
    if (syncs && directory != null && Files.isReadable(directory)) {
      DirectoryBlobs.syncDirectory(directory);
    }
  }

  private void stopWriteback() {
    if (writeback != null) {
      writeback.close();
    }
  }

  @Override
  public void close() throws IOException {
    stopWriteback();
    channel.close();
    if (!kept) {
      Files.deleteIfExists(temporary);
    }
  }
}
