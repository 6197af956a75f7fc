package io.intarsia.maintain.mount;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Mounts file systems that lie in files or, by the kernel, in block devices. */
sealed interface PartMounter permits KernelMounter, UserMounter {

  /** Whether other users must be able to open the files. */
  default boolean needsOthers() throws IOException {
    return false;
  }

  /** Mounts read-write. The type is as in {@code blkid}; a null btrfs subvolume is the default. */
  void mount(Path file, String type, Path directory, @Nullable String subvolume) throws IOException;
}
