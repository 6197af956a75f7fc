package io.intarsia.cli;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.cli.terminal.Signals;

/**
 * Handles Ctrl-C and SIGTERM. The command's thread is interrupted and gets a grace period to delete
 * its temporary files, or unlimited time if it asked for that. The JVM then exits with the signal's
 * status, 130 or 143. Commands that wait for a signal choose their own status ({@link Signals}).
 */
final class Interruption {
  private static volatile boolean inProgress;

  private Interruption() {}

  /** Lets signals interrupt this thread. */
  static void install() {
    Thread command = Thread.currentThread();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> interrupt(command), "interruption"));
  }

  static boolean isInProgress() {
    return inProgress && !Signals.areAwaited();
  }

  private static void interrupt(Thread command) {
    inProgress = true;
    DebugLog.event("received a signal to stop");
    Signals.deliver(command);
    try {
      command.join(Signals.waitForCommand() ? 0 : Signals.grace().toMillis());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
