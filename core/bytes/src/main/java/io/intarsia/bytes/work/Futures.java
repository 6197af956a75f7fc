package io.intarsia.bytes.work;

import io.intarsia.bytes.IoConsumer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Collects the outcome of work that runs in another thread. */
public final class Futures {
  private Futures() {}

  /** Throws a saved failure, if any. Checked exceptions other than I/O errors are wrapped. */
  public static void rethrow(@Nullable Throwable failure) throws IOException {
    switch (failure) {
      case null -> {}
      case IOException e -> throw e;
      case RuntimeException e -> throw e;
      case Error e -> throw e;
      case Throwable e -> throw new IllegalStateException(e);
    }
  }

  /**
   * Starts the items in order, at most {@code limit} at a time, and waits for them. A thread stops
   * at its first failure, and the earliest one is thrown.
   */
  public static <T> void forEach(Collection<T> items, int limit, IoConsumer<T> action)
      throws IOException {
    Queue<T> left = new ConcurrentLinkedQueue<>(items);
    Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    Runnable work =
        () -> {
          try {
            for (T item = left.poll(); item != null; item = left.poll()) {
              action.accept(item);
            }
          } catch (IOException | RuntimeException | Error e) {
            failures.add(e);
          }
        };
    if (limit == 1) {
      work.run();
    } else {
      for (Thread thread :
          items.stream().limit(limit).map(_ -> Thread.startVirtualThread(work)).toList()) {
        Waits.await("other threads", thread::join);
      }
    }
    rethrow(failures.peek());
  }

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
        throw error; // an OutOfMemoryError must not be reported as bad input
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  /** Waits for a thread to end even if interrupted, and keeps the interrupt status. */
  public static void join(Thread thread) {
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
