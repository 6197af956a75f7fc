package io.intarsia.nbd;

import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Semaphore;

/**
 * Buffers for the data of requests: so many for all clients together, whatever they send. A thread
 * holds one at most, so that none waits for ever.
 */
final class Buffers {
  /** Bytes before the data, for the head of a reply. */
  static final int HEAD = 28;

  /** Bytes of data in one buffer. */
  static final int DATA = 256 << 10;

  private final Semaphore free;
  private final ConcurrentLinkedDeque<byte[]> idle = new ConcurrentLinkedDeque<>();

  Buffers(int count) {
    free = new Semaphore(count, true);
  }

  /** Waits for a buffer; give it back with {@link #give}. */
  byte[] take() {
    free.acquireUninterruptibly();
    byte[] buffer = idle.pollFirst();
    return buffer == null ? new byte[HEAD + DATA] : buffer;
  }

  void give(byte[] buffer) {
    idle.addFirst(buffer);
    free.release();
  }

  /** Whether somebody waits for one. */
  boolean areShort() {
    return free.hasQueuedThreads();
  }
}
