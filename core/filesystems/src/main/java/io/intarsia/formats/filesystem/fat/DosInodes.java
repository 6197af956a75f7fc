package io.intarsia.formats.filesystem.fat;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;

/** The inodes of FAT and exFAT, as Linux mounts them with a umask of 022. */
public final class DosInodes {
  private static final int MODE = 0755;
  private static final int WRITE_BITS = 0222;

  private DosInodes() {}

  /** The read-only attribute is ignored for directories. */
  public static Inode of(long number, int attributes, long size, long seconds, int nanos) {
    if ((attributes & FatLayout.ATTR_DIRECTORY) != 0) {
      return new Inode(number, FileType.DIRECTORY, MODE, 0, 0, 0, seconds, nanos, 1, 0, 0);
    }
    int mode = (attributes & FatLayout.ATTR_READ_ONLY) != 0 ? MODE & ~WRITE_BITS : MODE;
    return new Inode(number, FileType.FILE, mode, 0, 0, size, seconds, nanos, 1, 0, 0);
  }

  /** The root directory, which has no entry and no time. */
  public static Inode root(long number) {
    return of(number, FatLayout.ATTR_DIRECTORY, 0, 0, 0);
  }
}
