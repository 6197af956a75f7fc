package io.intarsia.nbd;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The leader/followers pattern for the threads of one connection. The leader reads a request,
 * answers it and reads the next, because waking another thread takes longer than answering from a
 * cache. Meanwhile the first follower polls, and becomes the leader if the answer is slow.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>While {@code state} is even, exactly one thread leads. Only that thread reads from the
 *       socket, and it calls {@link #offer} once it has received all of a request.
 *   <li>While {@code state} is odd, no thread reads. The former leader and the first follower
 *       compete in {@link #tryLead}. The state only grows, so each offer has one winner, which sees
 *       all that the former leader did before the offer.
 *   <li>The first follower is the thread that holds {@code polling}. The other followers wait for
 *       that lock, and no follower holds another lock or a buffer.
 *   <li>No wakeup is lost: the follower sets {@code isFollowerAsleep} before it reads the state,
 *       and the leader changes the state before it reads that flag.
 *   <li>Followers may leave at any time. Without one, requests are answered in order.
 * </ul>
 */
final class LeaderFollowers {
  private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** After this many ticks without a request, the first follower sleeps until the next one. */
  private static final int IDLE_TICKS = 20;

  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Even while the leader reads, and odd while it answers. */
  private final AtomicLong state = new AtomicLong();

  private final ReentrantLock polling = new ReentrantLock();

  /** The state in which the first follower takes over at once. */
  private volatile long urgent = -1;

  private volatile @Nullable Thread firstFollower;
  private volatile boolean isFollowerAsleep;
  private volatile boolean hasEnded;

  /**
   * Called by the leader before it answers; returns the state to pass to {@link #tryLead}.
   *
   * @param isSlow whether another thread should take over without waiting for a tick
   */
  long offer(boolean isSlow) {
    long offered = state.incrementAndGet();
    assert offered % 2 == 1 : "the leadership was already on offer";
    if (isSlow) {
      urgent = offered;
    }
    if (isSlow || isFollowerAsleep) {
      wakeFollower();
    }
    return offered;
  }

  /** Returns whether the caller is the leader now, which ends the offer. */
  boolean tryLead(long offered) {
    assert offered % 2 == 1 : "the leadership was not offered";
    return state.compareAndSet(offered, offered + 1);
  }

  /**
   * Waits to become the leader; false if the connection has ended or has not needed this thread for
   * long.
   */
  boolean awaitLeadership() throws InterruptedException {
    if (!polling.tryLock(IDLE_NANOS, TimeUnit.NANOSECONDS)) {
      return false;
    }
    try {
      firstFollower = Thread.currentThread();
      return poll();
    } finally {
      firstFollower = null;
      polling.unlock();
    }
  }

  private boolean poll() {
    assert polling.isHeldByCurrentThread();
    long seen = -1;
    int idleTicks = 0;
    while (!hasEnded) {
      long now = state.get();
      if (now % 2 == 1 && (now == seen || now == urgent) && tryLead(now)) {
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
    isFollowerAsleep = true;
    while (state.get() == idleState && !hasEnded && deadline - System.nanoTime() > 0) {
      LockSupport.parkNanos(deadline - System.nanoTime());
    }
    isFollowerAsleep = false;
    return state.get() != idleState;
  }

  /** Makes {@link #awaitLeadership} return false from now on. */
  void end() {
    hasEnded = true;
    wakeFollower();
  }

  boolean hasEnded() {
    return hasEnded;
  }

  private void wakeFollower() {
    Thread thread = firstFollower;
    if (thread != null) {
      LockSupport.unpark(thread);
    }
  }
}
