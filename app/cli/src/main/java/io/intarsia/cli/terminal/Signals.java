package io.intarsia.cli.terminal;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;

/**
 * Lets a command that serves until it is stopped wait for that. Ctrl-C and a polite kill are its
 * proper end then: it gets the time it needs, and the process ends with its exit status.
 */
public final class Signals {
  private static volatile boolean awaited;
  private static volatile boolean timeNeeded;

  private Signals() {}

  /** Something that may end by itself too. */
  @FunctionalInterface
  public interface Waiting {
    void run() throws InterruptedException, IOException;
  }

  /** Returns when somebody wants the command to end. */
  public static void await() throws IOException {
    await(() -> new CountDownLatch(1).await());
  }

  /** Returns when somebody wants the command to end, or nothing is left to wait for. */
  public static void await(Waiting waiting) throws IOException {
    awaited = true;
    try {
      waiting.run();
    } catch (InterruptedException e) {
      // What was waited for.
    }
  }

  /** Says that the command needs its time to undo what it did, should a signal break it off. */
  public static void needTime() {
    timeNeeded = true;
  }

  /** Whether the process ends only after the command has. */
  public static boolean waitForCommand() {
    return awaited || timeNeeded;
  }

  /** Whether a signal is the proper end of the command. */
  public static boolean areAwaited() {
    return awaited;
  }
}
