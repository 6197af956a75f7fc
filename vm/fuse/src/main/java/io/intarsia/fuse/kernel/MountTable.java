package io.intarsia.fuse.kernel;

import io.intarsia.bytes.file.MountInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Reads the kernel's mount table, since accessing our own mounts could deadlock. */
final class MountTable {
  static final String TYPE = "fuse.intarsia";

  private MountTable() {}

  /** Whether a directory is an Intarsia mount point. */
  static boolean has(Path directory) throws IOException {
    return device(directory).isPresent();
  }

  /** The device of such a mount, as {@code MAJOR:MINOR}. */
  static Optional<String> device(Path directory) throws IOException {
    return MountInfo.list().stream()
        .filter(
            mount -> mount.type().equals(TYPE) && mount.mountPoint().equals(directory.toString()))
        .map(MountInfo::device)
        .findFirst();
  }
}
