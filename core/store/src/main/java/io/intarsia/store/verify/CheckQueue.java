package io.intarsia.store.verify;

import io.intarsia.bytes.work.Budget;
import io.intarsia.bytes.work.WorkerPool;
import io.intarsia.bytes.work.Workers;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A bounded work queue with pooled buffers. With one thread, work runs inline. */
final class CheckQueue implements AutoCloseable {
  /** 64 MB at 4 MB each, enough to absorb short stalls of the disk or the workers. */
  private static final int MIN_IN_FLIGHT = 16;

  /** 96 MB, however many threads there are. */
  private static final int MAX_IN_FLIGHT = 24;

  private final @Nullable ExecutorService threads;
  private final Semaphore permits;
  private final int maxInFlight;
  private final int bufferLength;
  private final ArrayDeque<byte[]> buffers = new ArrayDeque<>();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  CheckQueue(int threadCount, int bufferLength) {
    this.threads =
        threadCount == 1
            ? null
            : WorkerPool.ofOperation("verify", Budget.OPERATION_BYTES, threadCount);
    this.maxInFlight =
        Math.max(2, Budget.scaled(Math.clamp(2L * threadCount + 2, MIN_IN_FLIGHT, MAX_IN_FLIGHT)));
    this.permits = new Semaphore(maxInFlight);
    this.bufferLength = bufferLength;
  }

  /** A buffer of at least {@code length} bytes. */
  synchronized byte[] takeBuffer(int length) {
    byte[] free = length > bufferLength ? null : buffers.poll();
    return free != null ? free : new byte[Math.max(length, bufferLength)];
  }

  synchronized void giveBuffer(byte[] buffer) {
    if (buffer.length == bufferLength) {
      buffers.push(buffer);
    }
  }

  /** Blocks while the queue is full, and rethrows failures of earlier work. */
  void submit(Callable<?> work) throws IOException {
    acquire(1);
    if (threads == null) {
      run(work);
    } else {
      threads.execute(() -> run(work));
    }
  }

  private void run(Callable<?> work) {
    try {
      work.call();
    } catch (Exception | Error e) {
      failure.compareAndSet(null, e);
    } finally {
      permits.release();
    }
  }

  /** Waits until all is done. */
  void await() throws IOException {
    acquire(maxInFlight);
    permits.release(maxInFlight);
  }

  private void acquire(int count) throws IOException {
    try {
      permits.acquire(count);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while verifying", e);
    }
    Workers.rethrow(failure.get());
  }

  @Override
  public void close() {
    if (threads != null) {
      threads.shutdownNow();
      threads.close();
    }
  }
}
