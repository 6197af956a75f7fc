package io.intarsia.bytes.file;

import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.linux.Linux;
import java.nio.file.Path;

/** Asks the kernel to read a file into its page cache. */
public final class KernelReadAhead {
  /** Linux truncates advice to the device's read-ahead or request size, and merges neighbors. */
  private static final int STEP_BYTES = 128 << 10;

  private KernelReadAhead() {}

  /** Does not wait for the data, and ignores failures. */
  public static void start(Path file, RangeList ranges) {
    int descriptor = Linux.open(file, Linux.O_NONBLOCK);
    if (descriptor >= 0) {
      for (int i = 0; i < ranges.count(); i++) {
        for (long at = ranges.from(i); at < ranges.to(i); at += STEP_BYTES) {
          Linux.willNeed(descriptor, at, Math.min(STEP_BYTES, ranges.to(i) - at));
        }
      }
      Linux.close(descriptor);
    }
  }
}
