package io.intarsia.store.verify;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.work.Budget;
import io.intarsia.bytes.work.Futures;
import io.intarsia.bytes.work.Waits;
import io.intarsia.bytes.work.WorkerPool;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** A bounded work queue. With one thread, work runs inline. */
final class CheckQueue implements AutoCloseable {
  /** 64 MB at 4 MB each, enough to absorb short stalls of the disk or the workers. */
  private static final int MIN_IN_FLIGHT = 16;

  /** 96 MB, however many threads there are. */
  private static final int MAX_IN_FLIGHT = 24;

  private final @Nullable ExecutorService threads;
  private final Semaphore permits;
  private final int maxInFlight;
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  CheckQueue(int threadCount) {
    this.threads =
        threadCount == 1
            ? null
            : WorkerPool.ofOperation("verify", Budget.OPERATION_BYTES, threadCount);
    this.maxInFlight =
        Math.max(2, Budget.scaled(Math.clamp(2L * threadCount + 2, MIN_IN_FLIGHT, MAX_IN_FLIGHT)));
    this.permits = new Semaphore(maxInFlight);
  }

  /** Blocks while the queue is full, and rethrows failures of earlier work. */
  void submit(IoAction work) throws IOException {
    acquire(1);
    if (threads == null) {
      run(work);
    } else {
      threads.execute(() -> run(work));
    }
  }

  private void run(IoAction work) {
    try {
      work.run();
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
    Waits.await("the verification", () -> permits.acquire(count));
    Futures.rethrow(failure.get());
  }

  @Override
  public void close() {
    if (threads != null) {
      threads.shutdownNow();
      threads.close();
    }
  }
}
