package io.intarsia.server.job;

import io.intarsia.library.Library;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Reads the words of new versions while others use the library. It rests three quarters of the
 * time, so that they hardly notice.
 */
public final class BackgroundText implements AutoCloseable {
  /** What was read is found after so many bytes. */
  private static final long STEP_BYTES = 64 << 20;

  private static final long SECONDS_BETWEEN_LOOKS = 30;
  private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final int RESTS = 3;

  private final Library library;
  private final Consumer<String> log;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  /**
   * @param library of an administrator
   * @param log takes what the administrator should know
   */
  public BackgroundText(Library library, Consumer<String> log) {
    this.library = library;
    this.log = log;
    this.thread = Thread.ofPlatform().name("text").daemon().start(this::run);
  }

  private void run() {
    String reported = "";
    long pause = 0;
    while (!waits(pause, TimeUnit.SECONDS)) {
      pause = SECONDS_BETWEEN_LOOKS;
      try {
        if (library.indexText(STEP_BYTES, new Resting()).filesLeft() > 0) {
          pause = 0;
        }
      } catch (IOException | RuntimeException e) {
        // Lucene throws unchecked exceptions, too, when the disk is full
        String message = "cannot index the text of new versions: " + e.getMessage();
        if (!message.equals(reported)) {
          log.accept(message);
          reported = message;
        }
      }
    }
  }

  /** Waits so long, or until this is closed; returns whether it is. */
  private boolean waits(long time, TimeUnit unit) {
    try {
      return closed.await(time, unit);
    } catch (InterruptedException e) {
      return true;
    }
  }

  /** Waits for what is being read: a step at most. */
  @Override
  public void close() {
    closed.countDown();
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

  /** Holds up the work that it is told of. */
  private final class Resting implements Progress {
    private long begun = System.nanoTime();

    @Override
    public void begin(String what, long totalBytes) {}

    @Override
    public synchronized void advance(long bytes) {
      long worked = System.nanoTime() - begun;
      if (worked > WORK_NANOS) {
        waits(RESTS * worked, TimeUnit.NANOSECONDS);
        begun = System.nanoTime();
      }
    }

    @Override
    public void end() {}

    @Override
    public void note(String text) {
      log.accept(text);
    }
  }
}
