package io.intarsia.cluster.database;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Renews leases periodically, in a thread that ends when there are none or the database is closed.
 * Thread-safe.
 */
final class Renewal {
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(8);

  private final Database database;
  private boolean isRunning;

  Renewal(Database database) {
    this.database = database;
  }

  /** Starts the thread unless it runs. Call this after adding a lease. */
  synchronized void start(String name, BooleanSupplier isIdle, Task renew) {
    if (!isRunning) {
      isRunning = true;
      Thread.ofPlatform().daemon().name(name).start(() -> run(isIdle, renew));
    }
  }

  private void run(BooleanSupplier isIdle, Task renew) {
    while (true) {
      LockSupport.parkNanos(INTERVAL_NANOS);
      synchronized (this) {
        if (isIdle.getAsBoolean() || database.isClosed()) {
          isRunning = false;
          return;
        }
      }
      Task.attempt(renew);
    }
  }
}
