package io.intarsia.bytes.work;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Collects the outcome of work that runs in another thread. */
public final class Workers {
  private Workers() {}

  /** Throws a saved failure, if any. Checked exceptions other than I/O errors are wrapped. */
  public static void rethrow(@Nullable Throwable failure) throws IOException {
    switch (failure) {
      case null -> {}
      case IOException e -> throw e;
      case RuntimeException e -> throw e;
      case Error e -> throw e;
      case Throwable e -> throw new IllegalStateException(e);
    }
  }

  /** Waits for a thread to end even if interrupted, and keeps the interrupt status. */
  public static void join(Thread thread) {
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
