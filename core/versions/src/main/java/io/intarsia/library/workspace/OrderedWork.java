package io.intarsia.library.workspace;

import io.intarsia.bytes.work.Budget;
import io.intarsia.bytes.work.WorkerPool;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.function.IntUnaryOperator;

/**
 * Runs a bounded number of tasks on several threads and returns the results in submission order.
 * Must be called from one thread.
 */
public final class OrderedWork<T> implements AutoCloseable {
  /** Keeps the buffers within the heap, even with many CPUs or large chunks. */
  private static final int MAX_BUFFER_BYTES = Budget.scaled(64 << 20);

  private final ExecutorService threads;
  private final IntUnaryOperator tasksForThreads;
  private final Taker<T> taker;
  private final ArrayDeque<Future<T>> inFlight = new ArrayDeque<>();
  private boolean ownsThreads;

  @FunctionalInterface
  public interface Taker<T> {
    void take(T result) throws IOException;
  }

  /** Allows {@code maxInFlight} concurrent tasks, at least 1. */
  public OrderedWork(ExecutorService threads, int maxInFlight, Taker<T> taker) {
    this(threads, _ -> maxInFlight, taker);
  }

  /**
   * Allows as many concurrent tasks as the function gives for the current {@link Budget#threads}.
   */
  public OrderedWork(ExecutorService threads, IntUnaryOperator tasksForThreads, Taker<T> taker) {
    this.threads = threads;
    this.tasksForThreads = tasksForThreads;
    this.taker = taker;
  }

  /**
   * Runs the tasks as an operation of its own, which claims {@code claimBytes} until it is closed.
   */
  public OrderedWork(
      String name, long claimBytes, IntUnaryOperator tasksForThreads, Taker<T> taker) {
    this(WorkerPool.ofOperation(name, claimBytes), tasksForThreads, taker);
    this.ownsThreads = true;
  }

  /** Runs the tasks on a fixed number of threads, which {@link #close} stops. */
  public OrderedWork(String name, int threadCount, int maxInFlight, Taker<T> taker) {
    this(Threads.start(name, threadCount), maxInFlight, taker);
    this.ownsThreads = true;
  }

  /** Limits the {@code wanted} number of tasks so that their buffers fit in memory. */
  public static int withBuffers(int wanted, int bufferBytes) {
    return Math.clamp(MAX_BUFFER_BYTES / bufferBytes, 1, wanted);
  }

  /** How many more tasks may be submitted now; negative after the limit has dropped. */
  public int capacity() {
    return tasksForThreads.applyAsInt(Budget.threads()) - inFlight.size();
  }

  /** Consumes finished work until more can be submitted. */
  public void awaitCapacity() throws IOException {
    while (capacity() <= 0) {
      takeFirst();
    }
  }

  /** Submits work, after {@link #awaitCapacity}. */
  public void submit(Callable<T> work) throws IOException {
    awaitCapacity();
    inFlight.add(threads.submit(work));
  }

  /** Consumes the results of all submitted tasks. */
  public void drain() throws IOException {
    while (!inFlight.isEmpty()) {
      takeFirst();
    }
  }

  /** Consumes the oldest task's result; false if no task is in flight. */
  public boolean takeFirst() throws IOException {
    Future<T> first = inFlight.poll();
    if (first == null) {
      return false;
    }
    taker.take(Threads.await(first));
    return true;
  }

  /** Cancels the tasks that have not started. */
  @Override
  public void close() {
    for (Future<T> future : inFlight) {
      future.cancel(false);
    }
    if (ownsThreads) {
      threads.shutdownNow();
    }
  }
}
