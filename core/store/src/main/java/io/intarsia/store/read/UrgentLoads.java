package io.intarsia.store.read;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Counts the loads for which a VM may be waiting, so that copies can give way. Thread-safe. */
final class UrgentLoads {
  private int running;

  synchronized void begin() {
    running++;
  }

  synchronized void end() {
    if (--running == 0) {
      notifyAll();
    }
  }

  /** Waits until none is running. The timeout lets the disk of a busy VM move too. */
  synchronized void await(Duration timeout) {
    long deadline = System.nanoTime() + timeout.toNanos();
    try {
      while (running > 0 && deadline - System.nanoTime() > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
