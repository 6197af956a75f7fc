package io.intarsia.library.guest;

import org.jspecify.annotations.Nullable;

/**
 * Something that a system's configuration needs at boot.
 *
 * @param subject the mount point, menu or volume by which it is recognized in another version
 * @param mustBeInImage false if another disk or the initramfs could meet it
 * @param problem why the image does not meet it; null if it does, or if that cannot be known
 */
record BootRequirement(Kind kind, String subject, boolean mustBeInImage, @Nullable String problem) {
  /** In the order in which problems are reported. */
  enum Kind {
    ROOT_ENTRY,
    ROOT_DEVICE,
    ROOT_ARGUMENT,
    MOUNT,
    VOLUME,
    LOADER_DEVICE,
    KERNEL
  }

  boolean isMet() {
    return problem == null;
  }

  boolean corresponds(BootRequirement other) {
    return kind == other.kind && subject.equals(other.subject);
  }
}
