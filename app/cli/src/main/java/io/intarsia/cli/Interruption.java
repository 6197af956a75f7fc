package io.intarsia.cli;

import io.intarsia.cli.terminal.Signals;

/**
 * Ctrl-C and a polite kill: the command's thread is interrupted and gets a moment to remove its
 * temporary files on its way out, or all the time that it asked for. The JVM then ends with the
 * status of the signal, 130 or 143. A command that waits for signals ends as it likes ({@link
 * Signals}).
 */
final class Interruption {
  private static final long GRACE_MILLIS = 3000;

  private static volatile boolean underWay;

  private Interruption() {}

  /** Lets signals interrupt this thread. */
  static void install() {
    Thread command = Thread.currentThread();
    Runtime.getRuntime().addShutdownHook(new Thread(() -> interrupt(command), "interruption"));
  }

  /** Whether a signal has broken the command off. */
  static boolean isUnderWay() {
    return underWay && !Signals.areAwaited();
  }

  private static void interrupt(Thread command) {
    underWay = true;
    command.interrupt();
    try {
      command.join(Signals.waitForCommand() ? 0 : GRACE_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
