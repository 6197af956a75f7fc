package io.intarsia.server.http;

import io.intarsia.library.rights.Principal;
import io.intarsia.remote.protocol.Failure;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * How much the server does at once: of all users together as much long work as its memory allows,
 * and of one user no more than others can bear. Thread-safe.
 */
public final class Admission {
  private static final int MOST_OF_ONE_USER = 64;

  /** What a check-in takes of the heap, with few files. */
  private static final long WORK_BYTES = 128L << 20;

  private static final long PATIENCE_MINUTES = 10;

  private final int places;
  private final Semaphore work;

  /** One user's work leaves a place to others, and waits in a line of its own. */
  private final Map<String, Semaphore> workOfUsers = new ConcurrentHashMap<>();

  private final RequestRate rate = new RequestRate();
  private final Map<String, Integer> requests = new HashMap<>();

  Admission() {
    this((int) Math.max(2, Runtime.getRuntime().maxMemory() / WORK_BYTES));
  }

  /**
   * @param places for long work at once; at least 2
   */
  Admission(int places) {
    this.places = places;
    this.work = new Semaphore(places, true);
  }

  /** A request that was let in. */
  interface Place extends AutoCloseable {
    @Override
    void close();
  }

  /**
   * Lets a request in.
   *
   * @throws RefusedException if the user has too many already
   */
  synchronized Place enter(Principal user) throws RefusedException {
    if (!rate.take(user.name(), System.nanoTime())) {
      throw new RefusedException(
          new Failure(Failure.Kind.TOO_MANY, "too many requests: try again in a moment"));
    }
    int before = requests.getOrDefault(user.name(), 0);
    if (before >= MOST_OF_ONE_USER) {
      throw busy("you already have " + before + " requests in progress");
    }
    requests.put(user.name(), before + 1);
    return () -> leave(user);
  }

  private synchronized void leave(Principal user) {
    requests.computeIfPresent(user.name(), (_, count) -> count == 1 ? null : count - 1);
  }

  /**
   * Waits for the memory that long work takes.
   *
   * @throws RefusedException if others hold it for too long
   */
  Place beginWork(Principal user) throws RefusedException {
    return work(user, PATIENCE_MINUTES);
  }

  /** The same, however long others hold it. */
  Place awaitWork(Principal user) throws RefusedException {
    return work(user, Long.MAX_VALUE);
  }

  private Place work(Principal user, long minutes) throws RefusedException {
    Semaphore own = workOfUsers.computeIfAbsent(user.name(), _ -> new Semaphore(places - 1, true));
    take(own, minutes, "your other operations");
    try {
      take(work, minutes, "other users' operations");
    } catch (RefusedException e) {
      own.release();
      throw e;
    }
    return () -> {
      work.release();
      own.release();
    };
  }

  private static void take(Semaphore places, long minutes, String whose) throws RefusedException {
    try {
      if (!places.tryAcquire(minutes, TimeUnit.MINUTES)) {
        throw busy(whose + " are using all of the server's memory");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw busy("the server is stopping");
    }
  }

  private static RefusedException busy(String why) {
    return new RefusedException(new Failure(Failure.Kind.BUSY, why + ": try again later"));
  }
}
