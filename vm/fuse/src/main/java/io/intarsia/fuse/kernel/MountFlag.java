package io.intarsia.fuse.kernel;

/** Mount restrictions, named as in {@code mount -o}. */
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

  public String option() {
    return option;
  }
}
