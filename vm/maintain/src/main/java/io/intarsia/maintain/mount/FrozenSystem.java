package io.intarsia.maintain.mount;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import io.intarsia.maintain.host.HostMounts;
import io.intarsia.maintain.host.HostMounts.Mounted;
import io.intarsia.maintain.host.HostUser;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Freezes the file systems mounted from a live image until closed. Those that the kernel cannot
 * freeze, such as FAT, are only synced.
 */
public final class FrozenSystem implements Closeable {
  /** The kernel can freeze these, so a failure is an error. */
  private static final Set<String> FREEZABLE =
      Set.of("ext2", "ext3", "ext4", "xfs", "btrfs", "f2fs", "jfs", "nilfs2", "reiserfs");

  /** One mount point for each source. */
  private final Map<String, Path> directories = new HashMap<>();

  private FrozenSystem() {}

  /** Freezes every file system on the disk file's loop devices. On failure, none stays frozen. */
  public static FrozenSystem of(Path disk) throws IOException {
    FrozenSystem frozen = new FrozenSystem();
    try {
      for (Mounted mounted : HostMounts.list()) {
        Path file = mounted.backingFile();
        if (file != null
            && !frozen.directories.containsKey(mounted.source())
            && file.equals(disk)) {
          freeze(mounted);
          frozen.directories.put(mounted.source(), mounted.directory());
        }
      }
      return frozen;
    } catch (IOException | RuntimeException e) {
      frozen.close();
      throw e;
    }
  }

  private static void freeze(Mounted mounted) throws IOException {
    if (!HostUser.isRoot()) {
      throw new LibraryException(
          "cannot commit while "
              + mounted.directory()
              + " is mounted; unmount it first, or run the command as root");
    }
    String directory = mounted.directory().toString();
    List<String> command = List.of("fsfreeze", "--freeze", directory);
    HostProgram.Outcome outcome = HostProgram.attempt(command);
    if (outcome.status() != 0) {
      if (FREEZABLE.contains(mounted.type())) {
        throw new LibraryException(outcome.errorSummary());
      }
      HostProgram.run(List.of("sync", "--file-system", directory));
    }
  }

  /** Thaws the file systems. */
  @Override
  public void close() throws IOException {
    for (Path directory : directories.values()) {
      HostProgram.attempt(List.of("fsfreeze", "--unfreeze", directory.toString()));
    }
    directories.clear();
  }
}
