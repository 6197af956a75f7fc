package io.intarsia.library.workspace;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Threads for CPU-bound work, one per CPU. They are platform threads, because hashing and
 * compression never block and native calls would pin virtual threads.
 */
public final class Threads {
  private Threads() {}

  /** Waits for a result; throws the work's {@link IOException}, or one if interrupted. */
  public static <T> T await(Future<T> future) throws IOException {
    try {
      return future.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      if (e.getCause() instanceof Error error) {
        throw error; // that of a process without memory is no fault of what was read
      }
      throw new IllegalStateException(e.getCause());
    }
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

  public static ExecutorService start(String name) {
    return start(name, Runtime.getRuntime().availableProcessors());
  }

  /** Starts a given number of threads. */
  public static ExecutorService start(String name, int count) {
    return Executors.newFixedThreadPool(
        count, Thread.ofPlatform().daemon().name(name + "-", 0).factory());
  }
}
