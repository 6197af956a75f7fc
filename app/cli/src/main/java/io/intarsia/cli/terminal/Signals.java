package io.intarsia.cli.terminal;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/**
 * Lets a server command wait for Ctrl-C or SIGTERM. The signal then means a normal shutdown: the
 * command gets as much time as it needs and determines the exit status.
 */
public final class Signals {
  private static volatile boolean awaited;
  private static volatile boolean timeNeeded;
  private static volatile @Nullable Runnable handler;
  private static volatile Duration grace = Duration.ofSeconds(3);

  private Signals() {}

  /** A blocking call that may also return without a signal. */
  @FunctionalInterface
  public interface Waiting {
    void run() throws InterruptedException, IOException;
  }

  /** The {@link Waiting} that only a signal ends. */
  public static void forever() throws InterruptedException {
    new CountDownLatch(1).await();
  }

  /** Blocks until a signal arrives or {@code waiting} returns. */
  public static void await(Waiting waiting) throws IOException {
    awaited = true;
    try {
      waiting.run();
    } catch (InterruptedException e) {
      // The signal has arrived.
    }
  }

  /** From now on, a signal runs {@code stop} in another thread and interrupts nothing. */
  public static void handle(Runnable stop) {
    awaited = true;
    handler = stop;
  }

  /** Notifies the command that a signal has arrived. */
  public static void deliver(Thread command) {
    Objects.requireNonNullElse(handler, (Runnable) command::interrupt).run();
  }

  /** Requests unlimited time for cleanup if a signal aborts the command. */
  public static void extendGracePeriod() {
    timeNeeded = true;
  }

  /** Extends the time for cleanup if a signal aborts the command. */
  public static void extendGracePeriod(Duration time) {
    grace = time;
  }

  /** How long shutdown waits for a command that has not requested unlimited time. */
  public static Duration grace() {
    return grace;
  }

  /** Whether shutdown must wait for the command to finish. */
  public static boolean waitForCommand() {
    return awaited || timeNeeded;
  }

  /** Whether a signal means a normal shutdown of this command. */
  public static boolean areAwaited() {
    return awaited;
  }
}
