package io.intarsia.library.error;

import io.intarsia.bytes.work.Budget;

/**
 * Never thrown; it remains for programs that catch it. A file system with too many files for the
 * heap is stored as blocks.
 */
public final class MoreHeapException extends LibraryException {
  /** A system property that has no effect. */
  public static final String ALLOWED = "io.intarsia.more-heap";

  private static final long serialVersionUID = 1L;

  private final long heapBytes;

  /** Takes the heap size that would suffice. */
  public MoreHeapException(long heapBytes) {
    super(
        "this image has too many files for the Java heap, which is limited to "
            + Budget.maxHeap()
            + " bytes");
    this.heapBytes = heapBytes;
  }

  public long heapBytes() {
    return heapBytes;
  }
}
