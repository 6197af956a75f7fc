package io.intarsia.nbd;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The right to read a connection's next request. Its holder answers the request too and then reads
 * on, because waking another thread takes longer than answering from a cache. Meanwhile one other
 * thread watches, and takes the turn over if the answer is slow. Thread-safe.
 */
final class ReadTurn {
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** After this many ticks without a request, the watcher sleeps until the next one. */
  private static final int IDLE_TICKS = 20;

  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Even while the holder reads, and odd while it answers. */
  private final AtomicLong state = new AtomicLong();

  private final ReentrantLock watching = new ReentrantLock();

  /** The state whose turn is to be taken over at once. */
  private volatile long urgent = -1;

  private volatile @Nullable Thread watcher;
  private volatile boolean isWatcherAsleep;
  private volatile boolean hasEnded;

  /**
   * Called by the holder before it answers; returns the ticket for {@link #resume}.
   *
   * @param isSlow whether another thread should take over without waiting for a tick
   */
  long offer(boolean isSlow) {
    long ticket = state.incrementAndGet();
    if (isSlow) {
      urgent = ticket;
    }
    if (isSlow || isWatcherAsleep) {
      wakeWatcher();
    }
    return ticket;
  }

  /** Returns whether the caller still has the turn, which is then no longer on offer. */
  boolean resume(long ticket) {
    return state.compareAndSet(ticket, ticket + 1);
  }

  /**
   * Waits for the turn; false if the connection has ended or has not needed this thread for long.
   */
  boolean take() throws InterruptedException {
    if (!watching.tryLock(IDLE_NANOS, TimeUnit.NANOSECONDS)) {
      return false;
    }
    try {
      watcher = Thread.currentThread();
      return watch();
    } finally {
      watcher = null;
      watching.unlock();
    }
  }

  private boolean watch() {
    long seen = -1;
    int idleTicks = 0;
    while (!hasEnded) {
      long now = state.get();
      if (now % 2 == 1 && (now == seen || now == urgent) && resume(now)) {
        return true;
      }
      idleTicks = now == seen ? idleTicks + 1 : 0;
      seen = now;
      if (idleTicks < IDLE_TICKS) {
        LockSupport.parkNanos(TICK_NANOS);
      } else if (!sleep(now)) {
        return false;
      }
    }
    return false;
  }

  /** Returns false if no request has arrived for a long time. */
  private boolean sleep(long idleState) {
    long deadline = System.nanoTime() + IDLE_NANOS;
    isWatcherAsleep = true;
    while (state.get() == idleState && !hasEnded && deadline - System.nanoTime() > 0) {
      LockSupport.parkNanos(deadline - System.nanoTime());
    }
    isWatcherAsleep = false;
    return state.get() != idleState;
  }

  /** Makes {@link #take} return false from now on. */
  void end() {
    hasEnded = true;
    wakeWatcher();
  }

  boolean hasEnded() {
    return hasEnded;
  }

  private void wakeWatcher() {
    Thread thread = watcher;
    if (thread != null) {
      LockSupport.unpark(thread);
    }
  }
}
