package io.intarsia.bytes.linux;

/**
 * The constants that differ between x86-64 and arm64. All other flags, error numbers and structures
 * that the program uses are the same on both. Among the open flags, {@code O_DIRECT}, {@code
 * O_LARGEFILE} and {@code O_TMPFILE} differ too.
 */
public final class LinuxAbi {
  private static final boolean IS_ARM64 = System.getProperty("os.arch", "").equals("aarch64");

  public static final int O_DIRECTORY = IS_ARM64 ? 0x4000 : 0x10000;
  public static final int O_NOFOLLOW = IS_ARM64 ? 0x8000 : 0x20000;
  public static final int SYS_MKNODAT = IS_ARM64 ? 33 : 259;

  private LinuxAbi() {}
}
