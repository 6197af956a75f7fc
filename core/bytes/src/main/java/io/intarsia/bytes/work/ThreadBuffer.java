package io.intarsia.bytes.work;

/** One reusable array per thread, which grows on demand. */
public final class ThreadBuffer {
  private final ThreadLocal<byte[]> array = ThreadLocal.withInitial(() -> new byte[0]);

  /** An array with arbitrary content, valid until the thread's next call. */
  public byte[] atLeast(int length) {
    if (array.get().length < length) {
      array.set(new byte[length]);
    }
    return array.get();
  }
}
