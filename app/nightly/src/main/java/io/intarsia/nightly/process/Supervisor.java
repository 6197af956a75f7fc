package io.intarsia.nightly.process;

import io.intarsia.command.terminal.Durations;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.workspace.Threads;
import io.intarsia.nightly.process.SupervisedProcess.Kind;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Watches the progress of a session leader, and ends its session when that stops. */
final class Supervisor {
  private static final Duration COMMAND_GRACE = Duration.ofMinutes(1);
  private static final Duration HOOK_GRACE = Duration.ofSeconds(5);

  /** How long a cleanup hook may continue after an interruption. */
  private static final Duration CLEANUP_LIMIT = Duration.ofMinutes(4);

  /** How long to wait for the end of the output, which a process left behind may keep open. */
  private static final Duration DRAIN_LIMIT = Duration.ofSeconds(2);

  private static final int MAX_LINE_LENGTH = 4096;

  /** Waits for an event, and returns whether it has happened. */
  @FunctionalInterface
  interface Wait {
    boolean await(long time, TimeUnit unit) throws InterruptedException;
  }

  private final String name;
  private final Kind kind;
  private final Process process;
  private final List<Thread> readers = new CopyOnWriteArrayList<>();
  private volatile long lastProgressNanos;

  /**
   * @param name the subject of messages
   */
  Supervisor(String name, Kind kind, Process process) {
    this.name = name;
    this.kind = kind;
    this.process = process;
  }

  /** Passes on the lines of an output of the process, in another thread. */
  void follow(InputStream output, Consumer<String> lines) {
    follow(() -> read(output, lines));
  }

  /** Runs a reader of an output in another thread. */
  void follow(Runnable reader) {
    readers.add(Threads.ahead("output", reader));
  }

  void noteProgress() {
    lastProgressNanos = System.nanoTime();
  }

  /** Waits briefly for the rest of the output, once the process has ended. */
  void drain() {
    awaitUninterruptibly(() -> readers.stream().noneMatch(Thread::isAlive), DRAIN_LIMIT);
  }

  /**
   * Waits for an event, and ends the session if it gives up.
   *
   * @param timeout the longest time without progress
   * @throws InterruptedIOException if this thread was interrupted, which it remains
   * @throws LibraryException for lack of progress
   */
  void await(Wait event, ProcessSession session, Duration timeout) throws IOException {
    noteProgress();
    long pollMillis = Math.clamp(timeout.toMillis() / 10, 100, 10_000);
    boolean isInterrupted = false;
    long interruptedNanos = 0;
    try {
      while (true) {
        try {
          if (event.await(pollMillis, TimeUnit.MILLISECONDS)) {
            return;
          }
        } catch (InterruptedException e) {
          interruptedNanos = isInterrupted ? interruptedNanos : System.nanoTime();
          isInterrupted = true;
        }
        if (isInterrupted && (kind != Kind.CLEANUP || hasPassed(CLEANUP_LIMIT, interruptedNanos))) {
          end(session);
          throw new InterruptedIOException(name + " was interrupted");
        }
        if (session.hasTransferredData()) {
          noteProgress();
        } else if (hasPassed(timeout, lastProgressNanos) && process.isAlive()) {
          end(session);
          throw new LibraryException(
              name + " timed out: it made no progress for " + Durations.brief(timeout));
        }
      }
    } finally {
      if (isInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** A process in uninterruptible sleep survives even SIGKILL, and is left behind. */
  private void end(ProcessSession session) {
    ProcessHandle leader = process.toHandle();
    Set<ProcessHandle> signalled = kind == Kind.COMMAND ? Set.of(leader) : session.all();
    signalled.forEach(ProcessHandle::destroy);
    leader.destroy(); // it may not have begun its session yet
    awaitUninterruptibly(
        () -> signalled.stream().noneMatch(ProcessHandle::isAlive),
        kind == Kind.COMMAND ? COMMAND_GRACE : HOOK_GRACE);
    signalled.forEach(ProcessHandle::destroyForcibly);
    awaitUninterruptibly(
        () -> {
          List<ProcessHandle> left = session.members();
          left.forEach(ProcessHandle::destroyForcibly);
          return left.isEmpty();
        },
        HOOK_GRACE);
  }

  private static void awaitUninterruptibly(BooleanSupplier condition, Duration limit) {
    boolean isInterrupted = false;
    long start = System.nanoTime();
    long pauseNanos = TimeUnit.MILLISECONDS.toNanos(1);
    while (!condition.getAsBoolean() && !hasPassed(limit, start)) {
      isInterrupted |= Thread.interrupted();
      LockSupport.parkNanos(pauseNanos);
      pauseNanos = Math.min(2 * pauseNanos, TimeUnit.MILLISECONDS.toNanos(20));
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean hasPassed(Duration time, long sinceNanos) {
    return System.nanoTime() - sinceNanos >= time.toNanos();
  }

  /** Any output is progress, even an unfinished line. Empty lines are not passed on. */
  private void read(InputStream stream, Consumer<String> lines) {
    StringBuilder line = new StringBuilder();
    char[] buffer = new char[MAX_LINE_LENGTH];
    try (Reader in = new InputStreamReader(stream, StandardCharsets.UTF_8)) {
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        noteProgress();
        for (int i = 0; i < count; i++) {
          boolean isBreak = buffer[i] == '\n' || buffer[i] == '\r';
          if (isBreak || line.append(buffer[i]).length() >= MAX_LINE_LENGTH) {
            flush(line, lines);
          }
        }
      }
    } catch (IOException e) {
      // The command has ended.
    }
    flush(line, lines);
  }

  private static void flush(StringBuilder line, Consumer<String> lines) {
    if (!line.isEmpty()) {
      lines.accept(line.toString());
      line.setLength(0);
    }
  }
}
