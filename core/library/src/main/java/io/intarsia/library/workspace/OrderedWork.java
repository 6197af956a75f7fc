package io.intarsia.library.workspace;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/**
 * Runs a bounded number of tasks on several threads and returns the results in submission order.
 * Must be called from one thread.
 */
public final class OrderedWork<T> implements AutoCloseable {
  /** Keeps the buffers within the heap, even with many CPUs or large chunks. */
  private static final int MAX_BUFFER_BYTES = 64 << 20;

  private final ExecutorService threads;
  private final int maxUnderWay;
  private final Taker<T> taker;
  private final ArrayDeque<Future<T>> underWay = new ArrayDeque<>();
  private boolean ownsThreads;

  @FunctionalInterface
  public interface Taker<T> {
    void take(T made) throws IOException;
  }

  /** Allows {@code maxUnderWay} concurrent tasks, at least 1. */
  public OrderedWork(ExecutorService threads, int maxUnderWay, Taker<T> taker) {
    this.threads = threads;
    this.maxUnderWay = maxUnderWay;
    this.taker = taker;
  }

  /** Runs the tasks on threads of its own, which {@link #close} stops. */
  public OrderedWork(String name, int threadCount, int maxUnderWay, Taker<T> taker) {
    this(Threads.start(name, threadCount), maxUnderWay, taker);
    this.ownsThreads = true;
  }

  /** Limits the {@code wanted} concurrency so that buffers of up to 64 MiB each fit in memory. */
  public static int withBuffers(int wanted, int bufferBytes) {
    return Math.min(wanted, MAX_BUFFER_BYTES / bufferBytes);
  }

  /** Takes finished work until more can be submitted. */
  public void awaitCapacity() throws IOException {
    while (underWay.size() >= maxUnderWay) {
      takeFirst();
    }
  }

  /** Submits work, after {@link #awaitCapacity}. */
  public void submit(Callable<T> work) throws IOException {
    awaitCapacity();
    underWay.add(threads.submit(work));
  }

  /** Takes all that is under way. */
  public void drain() throws IOException {
    while (!underWay.isEmpty()) {
      takeFirst();
    }
  }

  /** Takes what was submitted first; false when nothing is under way. */
  public boolean takeFirst() throws IOException {
    Future<T> first = underWay.poll();
    if (first == null) {
      return false;
    }
    taker.take(Threads.await(first));
    return true;
  }

  /** Cancels the tasks that have not started. */
  @Override
  public void close() {
    for (Future<T> future : underWay) {
      future.cancel(false);
    }
    if (ownsThreads) {
      threads.shutdownNow();
    }
  }
}
