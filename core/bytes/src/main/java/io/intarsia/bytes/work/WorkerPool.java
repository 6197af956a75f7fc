package io.intarsia.bytes.work;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Threads for CPU-bound work, as many as the {@link Budget} currently allows. They are platform
 * threads, because hashing and compression never block and native calls would pin virtual threads.
 */
public final class WorkerPool extends ThreadPoolExecutor {
  private static final long IDLE_SECONDS = 5;

  private final int maxThreads;
  private final Budget.Reservation reservation;

  private WorkerPool(
      String name, int maxThreads, BlockingQueue<Runnable> queue, Budget.Reservation reservation) {
    super(
        1,
        1,
        IDLE_SECONDS,
        TimeUnit.SECONDS,
        queue,
        Thread.ofPlatform().daemon().name(name + "-", 0).factory());
    this.maxThreads = maxThreads;
    this.reservation = reservation;
  }

  /**
   * The pool of an operation, which reserves {@code reservedBytes} until the pool has terminated.
   */
  public static ExecutorService ofOperation(String name, long reservedBytes) {
    return ofOperation(name, reservedBytes, Integer.MAX_VALUE);
  }

  /** The same with at most {@code maxThreads}. */
  public static ExecutorService ofOperation(String name, long reservedBytes, int maxThreads) {
    return new WorkerPool(
        name, maxThreads, new LinkedBlockingQueue<>(), Budget.reserve(reservedBytes));
  }

  /** A pool that reserves nothing and need not be shut down, because its idle threads exit. */
  public static ThreadPoolExecutor shared(String name, int maxWaitingTasks) {
    WorkerPool pool =
        new WorkerPool(
            name, Integer.MAX_VALUE, new LinkedBlockingQueue<>(maxWaitingTasks), () -> {});
    pool.allowCoreThreadTimeOut(true);
    return pool;
  }

  @Override
  public void execute(Runnable task) {
    int threads = Math.min(maxThreads, Budget.threads());
    if (threads != getCorePoolSize() || threads != getMaximumPoolSize()) {
      resize(threads);
    }
    super.execute(task);
  }

  /** The core size must never exceed the maximum. */
  private synchronized void resize(int threads) {
    setMaximumPoolSize(Math.max(threads, getCorePoolSize()));
    setCorePoolSize(threads);
    setMaximumPoolSize(threads);
  }

  @Override
  protected void terminated() {
    reservation.close();
  }
}
