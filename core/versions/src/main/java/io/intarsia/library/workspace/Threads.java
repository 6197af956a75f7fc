package io.intarsia.library.workspace;

import io.intarsia.bytes.work.Budget;
import io.intarsia.bytes.work.Futures;
import io.intarsia.bytes.work.WorkerPool;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Starts the threads of library operations, and waits for their results. */
public final class Threads {
  private Threads() {}

  /** Waits for a result; throws the work's {@link IOException}, or one if interrupted. */
  public static <T> T await(Future<T> future) throws IOException {
    return Futures.await(future);
  }

  /**
   * Runs repeatable warm-up work in a daemon thread. Failures are ignored; they recur and are
   * reported when the result is needed.
   */
  public static Thread ahead(String name, Runnable work) {
    return Thread.ofPlatform()
        .daemon()
        .name(name)
        .uncaughtExceptionHandler((thread, failure) -> {})
        .start(work);
  }

  /**
   * Starts the workers of an operation, which shares the {@link Budget} until they are shut down.
   */
  public static ExecutorService start(String name) {
    return WorkerPool.ofOperation(name, Budget.OPERATION_BYTES);
  }

  /** Starts a fixed number of threads, for work that mostly waits. */
  public static ExecutorService start(String name, int count) {
    return Executors.newFixedThreadPool(
        count, Thread.ofPlatform().daemon().name(name + "-", 0).factory());
  }
}
