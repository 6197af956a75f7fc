package io.intarsia.store.cache;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The thread that does the work for which no reader of the cache should wait. */
final class Housekeeping {
  private static final ScheduledThreadPoolExecutor THREAD =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().daemon().name("read-cache").factory());

  private Housekeeping() {}

  static void schedule(Runnable work, long delayMillis) {
    var _ = THREAD.schedule(work, delayMillis, TimeUnit.MILLISECONDS);
  }
}
