package io.intarsia.library.checkout;

import io.intarsia.bytes.work.HostMemory;

/** How much dirty data the kernel accepts before it starts writeback. */
final class Writeback {
  /** The default of {@code vm.dirty_background_ratio}. */
  private static final int BACKGROUND_PERCENT = 10;

  private Writeback() {}

  /** The threshold in bytes; larger than any file if the kernel does not report it. */
  static long backgroundBytes() {
    return HostMemory.LOCAL.availableOnHost() / 100 * BACKGROUND_PERCENT;
  }
}
