package io.intarsia.library.transfer;

import java.nio.file.Path;

/** Whether a file system has space for backups. */
public enum SpaceLeft {
  /** Less than 32 MiB. */
  NONE,
  /** Less than 1 GiB. */
  LOW,
  ENOUGH;

  public static final String WARNING = "it has less than 1 GiB free";

  /** The directory must exist. */
  public static SpaceLeft in(Path directory) {
    long freeBytes = directory.toFile().getUsableSpace();
    if (freeBytes < 32L << 20) {
      return NONE;
    }
    return freeBytes < 1L << 30 ? LOW : ENOUGH;
  }
}
