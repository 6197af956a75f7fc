package io.intarsia.library.checkout;

import io.intarsia.bytes.work.Budget;
import io.intarsia.library.workspace.OrderedWork;
import java.io.IOException;

/**
 * Processes a disk in steps on several threads, and delivers the results in disk order with bounded
 * look-ahead.
 */
record DiskSteps<T>(Maker<T> maker, OrderedWork.Taker<T> taker) {
  /** The size and alignment of a step. */
  static final int STEP_BYTES = 1 << 20;

  /** Processes one step; called from several threads. */
  @FunctionalInterface
  interface Maker<T> {
    T make(long start, int length) throws IOException;
  }

  /** Returns the next offset at which data may begin, or the disk size if there is none. */
  @FunctionalInterface
  interface Data {
    long next(long from) throws IOException;
  }

  /** The bytes of all steps in which there may be data. */
  static long bytes(long diskSize, Data data) throws IOException {
    long bytes = 0;
    long pos = data.next(0);
    while (pos < diskSize) {
      long start = pos - pos % STEP_BYTES;
      long end = Math.min(diskSize, start + STEP_BYTES);
      bytes += end - start;
      pos = end == diskSize ? diskSize : data.next(end);
    }
    return bytes;
  }

  /** Processes all steps that may contain data. */
  void run(long diskSize, Data data) throws IOException {
    try (OrderedWork<T> ahead =
        new OrderedWork<>("check-out", Budget.STREAM_BYTES, threads -> 2 * threads, taker)) {
      long pos = data.next(0);
      while (pos < diskSize) {
        long start = pos - pos % STEP_BYTES;
        int length = (int) Math.min(STEP_BYTES, diskSize - start);
        ahead.submit(() -> maker.make(start, length));
        pos = start + length == diskSize ? diskSize : data.next(start + length);
      }
      ahead.drain();
    }
  }
}
