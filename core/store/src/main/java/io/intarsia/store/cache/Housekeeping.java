package io.intarsia.store.cache;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The thread that does the work for which no reader of the cache should wait. */
final class Housekeeping {
  private static final ScheduledThreadPoolExecutor THREAD =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("read-cache").factory());

  private Housekeeping() {}

  static void schedule(Runnable work, long delayMillis) {
    var _ = THREAD.schedule(() -> run(work), delayMillis, TimeUnit.MILLISECONDS);
  }

  /** The executor would keep a failure in a future that nobody reads. */
  private static void run(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException | Error e) {
      CacheErrors.ignore(e);
    }
  }
}
