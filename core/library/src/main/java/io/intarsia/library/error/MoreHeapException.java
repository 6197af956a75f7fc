package io.intarsia.library.error;

/**
 * An image has more files than fit into this process's heap, and the machine has memory for a
 * larger one. Thrown only where the system property {@link #ALLOWED} is true, by a program that can
 * begin anew in another process; elsewhere such a file system is stored as blocks.
 */
public final class MoreHeapException extends LibraryException {
  /** Name of the system property that asks for this exception. */
  public static final String ALLOWED = "io.intarsia.more-heap";

  private static final long serialVersionUID = 1L;

  private final long heapBytes;

  /**
   * @param heapBytes what the heap of another process may have at most
   */
  public MoreHeapException(long heapBytes) {
    super(
        "this image has too many files for the Java heap; its limit in bytes is "
            + Runtime.getRuntime().maxMemory());
    this.heapBytes = heapBytes;
  }

  public long heapBytes() {
    return heapBytes;
  }
}
