package io.intarsia.server.http;

import io.intarsia.bytes.work.Activity;
import io.intarsia.bytes.work.Budget;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.protocol.Failure;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Admission control: limits long-running work by available memory, and limits each user's share so
 * that others are not starved. Thread-safe.
 */
public final class Admission {
  private static final int MAX_PER_USER = 64;

  private static final long TIMEOUT_MINUTES = 10;

  private final int slots;
  private final Semaphore work;

  /** Each user queues separately and always leaves a slot for others. */
  private final Map<String, Semaphore> slotsByUser = new ConcurrentHashMap<>();

  private final RateLimiter rate;
  private final Map<String, Integer> requests = new HashMap<>();

  public Admission(double requestsPerSecond) {
    this(Math.max(2, Budget.maxOperations()), requestsPerSecond);
  }

  /**
   * @param slots the number of concurrent long operations; at least 2
   */
  Admission(int slots, double requestsPerSecond) {
    this.rate = new RateLimiter(requestsPerSecond);
    this.slots = slots;
    this.work = new Semaphore(slots, true);
  }

  /** An admitted request's slot. */
  public interface Slot extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Admits a request.
   *
   * @throws RefusedException if the user already has too many
   */
  public synchronized Slot enter(Principal user) throws RefusedException {
    if (!rate.tryAcquire(user.name(), System.nanoTime())) {
      throw new RefusedException(Failure.Kind.TOO_MANY, "too many requests: try again in a moment");
    }
    int before = requests.getOrDefault(user.name(), 0);
    if (before >= MAX_PER_USER) {
      throw busy("you have reached the limit of " + before + " concurrent requests");
    }
    requests.put(user.name(), before + 1);
    return () -> leave(user);
  }

  private synchronized void leave(Principal user) {
    requests.computeIfPresent(user.name(), (_, count) -> count == 1 ? null : count - 1);
  }

  /**
   * Waits for a slot for long-running work.
   *
   * @throws RefusedException on timeout
   */
  Slot beginWork(Principal user) throws RefusedException {
    return work(user, TIMEOUT_MINUTES);
  }

  /** Waits for a slot without a timeout. */
  Slot awaitWork(Principal user) throws RefusedException {
    return work(user, Long.MAX_VALUE);
  }

  private Slot work(Principal user, long minutes) throws RefusedException {
    Semaphore userSlots =
        slotsByUser.computeIfAbsent(user.name(), _ -> new Semaphore(slots - 1, true));
    acquire(userSlots, minutes, "your other operations");
    try {
      acquire(work, minutes, "other users' operations");
    } catch (RefusedException e) {
      userSlots.release();
      throw e;
    }
    return () -> {
      work.release();
      userSlots.release();
    };
  }

  private static void acquire(Semaphore slots, long minutes, String whose) throws RefusedException {
    try (Activity.Scope _ = Activity.queued()) {
      if (!slots.tryAcquire(minutes, TimeUnit.MINUTES)) {
        throw busy(whose + " are using all of the server's memory");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw busy("the server is stopping");
    }
  }

  private static RefusedException busy(String why) {
    return new RefusedException(Failure.Kind.BUSY, why + ": try again later");
  }
}
