package io.intarsia.bytes.work;

import java.io.InterruptedIOException;

/** Blocking calls for code that cannot throw {@link InterruptedException}. Interrupts stay set. */
public final class Waits {
  private Waits() {}

  @FunctionalInterface
  public interface Wait {
    void run() throws InterruptedException;
  }

  /** Returns false if an interrupt ended the wait. */
  public static boolean untilInterrupted(Wait wait) {
    try {
      wait.run();
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Waits for {@code what}, such as "the server". */
  public static void await(String what, Wait wait) throws InterruptedIOException {
    if (!untilInterrupted(wait)) {
      throw new InterruptedIOException("interrupted while waiting for " + what);
    }
  }
}
