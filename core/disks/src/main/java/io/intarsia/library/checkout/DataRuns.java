package io.intarsia.library.checkout;

import io.intarsia.bytes.Zeros;
import java.io.IOException;

/** The parts of a disk range that remain after skipping all-zero 4 KiB blocks. */
public final class DataRuns {
  private static final int BLOCK = 4096;

  private DataRuns() {}

  /** Receives a run; {@code from} counts from the piece's first byte. */
  @FunctionalInterface
  public interface Visitor {
    void run(int from, int length) throws IOException;
  }

  /** Visits the maximal runs in order; partial blocks at both ends count as blocks. */
  public static void visit(long diskOffset, byte[] bytes, int offset, int length, Visitor visitor)
      throws IOException {
    int run = 0;
    int at = 0;
    while (at < length) {
      int toBoundary = BLOCK - (int) ((diskOffset + at) & (BLOCK - 1));
      int next = at + Math.min(toBoundary, length - at);
      if (Zeros.isZero(bytes, offset + at, next - at)) {
        if (run < at) {
          visitor.run(run, at - run);
        }
        run = next;
      }
      at = next;
    }
    if (run < length) {
      visitor.run(run, length - run);
    }
  }
}
