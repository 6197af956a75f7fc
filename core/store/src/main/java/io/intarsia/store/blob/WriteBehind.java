package io.intarsia.store.blob;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.work.Futures;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/**
 * Runs a file's writes in order, in a background thread. A direct write waits for the disk, and
 * would leave the processor of a compression worker idle. The first failure is final. Not
 * thread-safe.
 */
final class WriteBehind implements AutoCloseable {
  private static final int MAX_PENDING = 4;

  private final ExecutorService thread =
      Executors.newFixedThreadPool(1, Thread.ofPlatform().daemon().name("write").factory());
  private final Semaphore slots = new Semaphore(MAX_PENDING);
  private volatile @Nullable Throwable failure;

  /** Waits while too many writes are pending. Throws if an earlier write has failed. */
  void submit(IoAction write) throws IOException {
    Futures.rethrow(failure);
    Runnable task = () -> run(write);
    slots.acquireUninterruptibly();
    try {
      thread.execute(task);
    } catch (OutOfMemoryError e) {
      task.run(); // the thread could not be started
    }
  }

  private void run(IoAction write) {
    try {
      if (failure == null) {
        write.run();
      }
    } catch (IOException | RuntimeException | Error e) {
      failure = e;
    } finally {
      slots.release();
    }
  }

  /** Waits for all writes, and throws if one has failed. */
  void finish() throws IOException {
    awaitPending();
    Futures.rethrow(failure);
  }

  private void awaitPending() {
    slots.acquireUninterruptibly(MAX_PENDING);
    slots.release(MAX_PENDING);
  }

  /** Waits until the file is no longer in use, even if the thread is interrupted. */
  @Override
  public void close() {
    awaitPending();
    thread.shutdown();
  }
}
