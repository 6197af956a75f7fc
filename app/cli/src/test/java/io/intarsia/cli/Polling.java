package io.intarsia.cli;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.work.Waits;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** Waits for a condition that another thread or process brings about. */
public final class Polling {
  private Polling() {}

  public static void eventually(IoSupplier<Boolean> condition) throws IOException {
    long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(3);
    for (int failures = 1; !condition.get(); failures++) {
      if (System.nanoTime() - deadline > 0) {
        throw new AssertionError("timed out");
      }
      long millis = Math.min(20L * failures, 200); // most conditions query the database
      Waits.await("a condition", () -> Thread.sleep(millis));
    }
  }
}
