package io.intarsia.library.checkin.plan;

import com.sun.management.OperatingSystemMXBean;
import io.intarsia.library.error.MoreHeapException;
import java.lang.management.ManagementFactory;

/** How many files fit into the heap, and whether the machine has memory for a larger one. */
final class HeapLimit {
  /** What every JVM that this runs in has; enough for a million files. */
  private static final long ORDINARY_HEAP = 420L << 20;

  private static final int ORDINARY_INODES = 1_000_000;

  /** What another file takes until its image is stored. */
  private static final int BYTES_PER_INODE = 320;

  private static final int MAX_INODES = 64_000_000;

  /** Up to here references take four bytes, with room to spare. */
  private static final long MAX_HEAP = 24L << 30;

  private HeapLimit() {}

  /** Files and directories for which a heap of that size has room. */
  static int inodes(long heapBytes) {
    long more = Math.max(0, heapBytes - ORDINARY_HEAP) / BYTES_PER_INODE;
    return (int) Math.min(MAX_INODES, ORDINARY_INODES + more);
  }

  /** Asks for another process where that could take half of the machine's memory as its heap. */
  static void askForMore() throws MoreHeapException {
    if (Boolean.getBoolean(MoreHeapException.ALLOWED)) {
      OperatingSystemMXBean machine =
          ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
      long heap = Math.min(MAX_HEAP, machine.getTotalMemorySize() / 2);
      if (heap > 2 * Runtime.getRuntime().maxMemory()) {
        throw new MoreHeapException(heap);
      }
    }
  }
}
