package io.intarsia.maintain.mount;

import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Mounts file systems that lie in files or, by the kernel, in block devices. */
sealed interface PartMounter permits KernelMounter, UserMounter {

  /** Whether other users than this one have to open the files. */
  default boolean needsOthers() throws IOException {
    return false;
  }

  /**
   * Mounts one, to be written.
   *
   * @param type as {@code blkid} names it
   * @param subvolume of btrfs; null for the usual one
   * @throws LibraryException if that is not possible; says why
   */
  void mount(Path file, String type, Path directory, @Nullable String subvolume) throws IOException;
}
