package io.intarsia.fuse.kernel;

import io.intarsia.bytes.file.MountInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Reads the kernel's mount table, since accessing our own mounts could deadlock. */
final class MountTable {
  private static final String TYPE = "fuse.intarsia";

  private MountTable() {}

  /** Whether a directory is an Intarsia mount point. */
  static boolean has(Path directory) throws IOException {
    return device(directory).isPresent();
  }

  /** The Intarsia mounts in the table of any process that have this source. */
  static List<MountInfo> withSource(Path table, String source) throws IOException {
    return MountInfo.read(table).stream()
        .filter(mount -> mount.type().equals(TYPE) && mount.source().equals(source))
        .toList();
  }

  /** The device of the mount at a directory, as {@code MAJOR:MINOR}. */
  static Optional<String> device(Path directory) throws IOException {
    return at(directory).map(MountInfo::device);
  }

  static Optional<MountInfo> at(Path directory) throws IOException {
    return MountInfo.list().stream()
        .filter(
            mount -> mount.type().equals(TYPE) && mount.mountPoint().equals(directory.toString()))
        .findFirst();
  }
}
