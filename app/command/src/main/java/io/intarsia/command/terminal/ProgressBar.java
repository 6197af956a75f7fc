package io.intarsia.command.terminal;

import io.intarsia.bytes.work.Waits;
import io.intarsia.library.progress.Progress;
import java.io.PrintStream;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** A progress bar with the rate and the remaining time, redrawn ten times a second. */
public final class ProgressBar implements Progress {
  private static final int REFRESH_MILLIS = 100;

  /** Keeps the line within 80 columns, because a wrapped line cannot be redrawn. */
  private static final int BAR_CELLS = 10;

  private static final int LABEL_CELLS = 24;

  private static final String CLEAR_LINE = "\r\u001b[K";

  private final PrintStream terminal;
  private final LongAdder done = new LongAdder();
  private @Nullable Thread painter;

  public ProgressBar(PrintStream terminal) {
    this.terminal = terminal;
  }

  @Override
  public synchronized void begin(String what, long totalBytes) {
    end();
    done.reset();
    painter =
        Thread.ofPlatform()
            .daemon()
            .name("progress")
            .start(() -> paint(MessageLine.of(what), totalBytes));
  }

  @Override
  public void advance(long bytes) {
    done.add(bytes);
  }

  @Override
  public synchronized void end() {
    Thread thread = painter;
    if (thread == null) {
      return;
    }
    painter = null;
    thread.interrupt();
    Waits.untilInterrupted(thread::join);
    terminal.print(CLEAR_LINE);
    terminal.flush();
  }

  /** Prints the text in place of the bar, which is then redrawn below it. */
  @Override
  public synchronized void note(String text) {
    terminal.print(
        (painter == null ? "" : CLEAR_LINE) + "intarsia: " + MessageLine.safe(text) + "\n");
    terminal.flush();
  }

  private void paint(String what, long totalBytes) {
    long start = System.nanoTime();
    try {
      while (true) {
        Thread.sleep(REFRESH_MILLIS);
        long sum = done.sum();
        String statistics = statistics(sum, totalBytes, System.nanoTime() - start);
        // A single write, so that no note ends up in the middle of the line.
        terminal.print(CLEAR_LINE + truncate(what) + " " + bar(sum, totalBytes) + statistics);
        terminal.flush();
      }
    } catch (InterruptedException e) {
      // the stage has ended
    }
  }

  private static String bar(long done, long total) {
    if (total <= 0) {
      return "";
    }
    int filled = (int) (BAR_CELLS * (double) Math.min(done, total) / total);
    return "█".repeat(filled) + "░".repeat(BAR_CELLS - filled) + " ";
  }

  /** Formats the progress, the rate and the remaining time. */
  static String statistics(long done, long total, long nanos) {
    long rate = (long) (done / Math.max(nanos / 1e9, 1e-3));
    StringBuilder line = new StringBuilder();
    if (total > 0) {
      line.append((long) (100.0 * Math.min(done, total) / total)).append(" %  ");
    }
    line.append(Sizes.text(done)).append("  ").append(Sizes.text(rate)).append("/s");
    if (total > done && rate > 0) {
      line.append("  ").append(duration((total - done) / rate)).append(" left");
    }
    return line.toString();
  }

  private static String truncate(String what) {
    return what.length() <= LABEL_CELLS ? what : what.substring(0, LABEL_CELLS - 1) + "…";
  }

  /** {@code 7 s}, {@code 3:05 min}, {@code 2:15 h}. */
  static String duration(long seconds) {
    if (seconds < 60) {
      return seconds + " s";
    }
    long minutes = seconds / 60;
    return minutes < 60
        ? minutes + ":" + twoDigits(seconds % 60) + " min"
        : minutes / 60 + ":" + twoDigits(minutes % 60) + " h";
  }

  private static String twoDigits(long n) {
    return n < 10 ? "0" + n : Long.toString(n);
  }
}
