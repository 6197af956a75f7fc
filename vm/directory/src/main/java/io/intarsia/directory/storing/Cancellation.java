package io.intarsia.directory.storing;

import io.intarsia.library.progress.Progress;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Ends check-ins and gc when the directory is unmounted. Thread-safe. */
public final class Cancellation implements Progress {
  private volatile @Nullable Long deadlineNanos;

  /** Thrown through the operation that reports its progress. */
  public static final class CancelledException extends RuntimeException {
    CancelledException() {
      super("the directory is being unmounted");
    }
  }

  /** Replaces any earlier deadline. */
  public void cancelAfter(Duration delay) {
    deadlineNanos = System.nanoTime() + delay.toNanos();
  }

  @Override
  public void begin(String what, long totalBytes) {}

  @Override
  public void advance(long bytes) {
    Long deadline = deadlineNanos;
    if (deadline != null && System.nanoTime() - deadline >= 0) {
      throw new CancelledException();
    }
  }

  @Override
  public void end() {}
}
