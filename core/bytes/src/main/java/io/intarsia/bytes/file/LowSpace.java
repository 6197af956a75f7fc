package io.intarsia.bytes.file;

import io.intarsia.bytes.linux.Linux;
import java.nio.file.Path;

/** The point at which a store's disk counts as nearly full. */
public final class LowSpace {
  private static final int LOW_PERCENT = 5;
  private static final long PLENTY_BYTES = 50L << 30;

  private LowSpace() {}

  public static boolean isLow(long freeBytes, long totalBytes) {
    return freeBytes < thresholdBytes(totalBytes);
  }

  /** The free space below which a disk of this size is nearly full. */
  public static long thresholdBytes(long totalBytes) {
    return Math.min(PLENTY_BYTES, totalBytes / 100 * LOW_PERCENT);
  }

  /** The free inodes of a directory's file system; {@link Long#MAX_VALUE} if it has no limit. */
  public static long freeInodes(Path directory) {
    int descriptor = Linux.open(directory, Linux.O_NONBLOCK);
    if (descriptor < 0) {
      return Long.MAX_VALUE;
    }
    long free = Linux.freeInodes(descriptor);
    Linux.close(descriptor);
    return free < 0 ? Long.MAX_VALUE : free;
  }
}
