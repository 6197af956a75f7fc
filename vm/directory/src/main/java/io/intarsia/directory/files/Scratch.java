package io.intarsia.directory.files;

/**
 * One reusable array per thread, for copying between a request and a disk. A new array for each
 * request of 1 MiB would fill the young generation every two dozen requests.
 */
final class Scratch {
  private static final ThreadLocal<byte[]> ARRAY = ThreadLocal.withInitial(() -> new byte[0]);

  private Scratch() {}

  /** An array with arbitrary content, valid until the thread's next call. */
  static byte[] atLeast(int length) {
    if (ARRAY.get().length < length) {
      ARRAY.set(new byte[length]);
    }
    return ARRAY.get();
  }
}
