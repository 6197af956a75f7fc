package io.intarsia.cli.doctor;

import io.intarsia.backup.libvirt.Directories;
import io.intarsia.command.terminal.Sizes;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Checks the directories for temporary files.
 *
 * @param requested the user's directory for QEMU's scratch files, or null
 */
record SpaceChecks(Directories libvirt, @Nullable Path requested) {
  /** A file system with less free space counts as full. */
  static final long FULL_BYTES = 32L << 20;

  /** What the backup of a running VM needs, unless its disks are smaller. */
  private static final long SCRATCH_BYTES = 2L << 30;

  Finding temporary() throws IOException {
    List<Path> directories =
        Stream.of(libvirt.environment().get("TMPDIR"), System.getProperty("java.io.tmpdir"))
            .filter(name -> name != null && !name.isEmpty())
            .map(Path::of)
            .distinct()
            .toList();
    return check("temporary directory", directories, 0, "");
  }

  Finding scratch() throws IOException {
    List<Path> directories =
        requested != null
            ? List.of(requested.toAbsolutePath())
            : Stream.of(libvirt.images(), libvirt.running()).filter(SpaceChecks::isUsable).toList();
    return directories.isEmpty()
        ? Finding.skipped("this user has no libvirt directories")
        : check(
            "scratch directory", directories, SCRATCH_BYTES, ", or choose another with --scratch");
  }

  /** Where the test puts its files. AppArmor and SELinux expect disks in libvirt's directory. */
  Path forTest() {
    if (requested != null) {
      return requested.toAbsolutePath();
    }
    return isUsable(libvirt.images()) ? libvirt.images() : Path.of("/var/tmp");
  }

  private static boolean isUsable(Path directory) {
    return Files.isDirectory(directory) && Files.isWritable(directory);
  }

  private static Finding check(
      String kind, List<Path> directories, long wantedBytes, String otherwise) throws IOException {
    List<String> free = new ArrayList<>();
    boolean isLow = false;
    for (Path directory : directories) {
      String name = "the " + kind + " " + directory;
      if (!Files.isDirectory(directory)) {
        return Finding.failed(name + " does not exist", "create it" + otherwise);
      } else if (!Files.isWritable(directory)) {
        return Finding.failed(name + " is read-only", "make it writable" + otherwise);
      }
      FileStore fileSystem = fileSystemOf(directory);
      if (fileSystem == null) {
        return unknownFileSystem(name);
      } else if (fileSystem.getUsableSpace() < FULL_BYTES) {
        return Finding.failed(
            name + " is full (" + describe(fileSystem) + ")", "free up space there" + otherwise);
      } else if (isOutOfInodes(directory)) {
        return Finding.failed(name + " has no free inodes", "delete files there" + otherwise);
      }
      isLow |= fileSystem.getUsableSpace() < wantedBytes;
      free.add(directory + " (" + describe(fileSystem) + ")");
    }
    String summary = String.join(", ", free);
    return isLow
        ? Finding.warning(
            summary + "; the backup of a running VM needs up to " + Sizes.text(wantedBytes),
            "free up space there" + otherwise)
        : Finding.ok(summary);
  }

  /** Null if the mount table does not list it, as in a chroot whose root is not a mount point. */
  static @Nullable FileStore fileSystemOf(Path directory) {
    try {
      return Files.getFileStore(directory);
    } catch (IOException e) {
      return null;
    }
  }

  /** File systems that allocate inodes on demand, such as btrfs, report a total of zero. */
  static boolean isOutOfInodes(Path directory) throws IOException {
    String path = directory.toAbsolutePath().toString();
    return Probe.output("stat", "-f", "-c", "%d of %c", path).matches("0 of [1-9]\\d*");
  }

  static Finding unknownFileSystem(String name) {
    return Finding.warning(
        name + " is on a file system that /proc/mounts does not list, so its free space is unknown",
        "before you enter a chroot, run 'mount --rbind ROOT ROOT'; backups need that");
  }

  static String describe(FileStore fileSystem) throws IOException {
    return fileSystem.type() + ", " + Sizes.text(fileSystem.getUsableSpace()) + " free";
  }
}
