package io.intarsia.fuse.kernel;

/** What the kernel keeps from a mount, by the names that {@code mount -o} has for it. */
public enum MountFlag {
  READ_ONLY("ro", 1),
  NO_SETUID("nosuid", 2),
  NO_DEVICES("nodev", 4),
  NO_PROGRAMS("noexec", 8);

  private final String option;
  final long bit;

  MountFlag(String option, long bit) {
    this.option = option;
    this.bit = bit;
  }

  /** The word of {@code mount -o}. */
  public String option() {
    return option;
  }
}
