package io.intarsia.server.job;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Futures;
import io.intarsia.library.Library;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Indexes the file contents of new versions in the background. It pauses three quarters of the time
 * to limit its effect on users.
 */
public final class BackgroundIndexer implements AutoCloseable {
  /** Indexed text becomes searchable in steps of this size. */
  private static final long STEP_BYTES = 64 << 20;

  /** Each step starts with a pass over all files, so a step is longer if many are left. */
  private static final long STEP_BYTES_PER_FILE = 512;

  private static final long POLL_SECONDS = 30;
  private static final long WORK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
  private static final int PAUSE_FACTOR = 3;

  private final Library library;
  private final Consumer<String> log;
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  /**
   * @param library with administrator permissions
   * @param log receives messages for the administrator
   */
  public BackgroundIndexer(Library library, Consumer<String> log) {
    this.library = library;
    this.log = log;
    this.thread = Thread.ofPlatform().name("text").daemon().start(this::run);
  }

  private void run() {
    String reported = "";
    long pause = 0;
    long mostFiles = 0;
    while (!awaitClose(pause, TimeUnit.SECONDS)) {
      pause = POLL_SECONDS;
      try {
        long left =
            library
                .indexText(Math.max(STEP_BYTES, mostFiles * STEP_BYTES_PER_FILE), new Throttle())
                .filesLeft();
        mostFiles = left == 0 ? 0 : Math.max(mostFiles, left);
        if (left > 0) {
          pause = 0;
        }
      } catch (CancellationException e) {
        return;
      } catch (IOException | RuntimeException e) {
        DebugLog.failed("background indexing", e);
        // Lucene throws unchecked exceptions, too, when the disk is full
        String message = "cannot index the text of new versions: " + e.getMessage();
        if (!message.equals(reported)) {
          log.accept(message);
          reported = message;
        }
      }
    }
  }

  /** Waits for this time or until closed; returns whether it was closed. */
  private boolean awaitClose(long time, TimeUnit unit) {
    try {
      return closed.await(time, unit);
    } catch (InterruptedException e) {
      return true;
    }
  }

  /** Ends the current step, which keeps what it has indexed. */
  @Override
  public void close() {
    closed.countDown();
    Futures.join(thread);
  }

  /** Throttles the work that reports progress to it. */
  private final class Throttle implements Progress {
    private long startNanos = System.nanoTime();

    @Override
    public void begin(String what, long totalBytes) {}

    @Override
    public synchronized void advance(long bytes) {
      long worked = System.nanoTime() - startNanos;
      if (worked > WORK_NANOS) {
        if (awaitClose(PAUSE_FACTOR * worked, TimeUnit.NANOSECONDS)) {
          throw new CancellationException();
        }
        startNanos = System.nanoTime();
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
