package io.intarsia.bytes;

import java.nio.file.Path;

/** Asks the kernel to read a file into its page cache. */
public final class KernelReadAhead {
  private KernelReadAhead() {}

  /** Does not wait for the data, and ignores failures. */
  public static void start(Path file) {
    int descriptor = Linux.open(file, Linux.O_NONBLOCK);
    if (descriptor >= 0) {
      Linux.willNeed(descriptor);
      Linux.close(descriptor);
    }
  }
}
