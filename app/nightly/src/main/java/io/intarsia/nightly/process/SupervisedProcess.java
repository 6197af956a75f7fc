package io.intarsia.nightly.process;

import io.intarsia.command.terminal.Durations;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.workspace.Threads;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Runs a command in a session of its own, without input. The session is ended if the command makes
 * no progress, if the calling thread is interrupted, or if this process dies. Progress is output,
 * or data that the session's processes transfer.
 */
public final class SupervisedProcess {
  /**
   * Only this process writes to the script's input, so end of input means that it has died, unless
   * the command has already ended.
   */
  private static final String SCRIPT =
      """
      exec 3<&0 </dev/null
      ( (trap '' TERM; read -r _ <&3; kill -0 $$ || exit; kill 0
        for _ in $(seq 60); do kill -0 $$ && sleep 1; done; kill -KILL 0) >/dev/null 2>&1 & )
      exec "$@" 3<&-
      """;

  private static final Duration COMMAND_GRACE = Duration.ofMinutes(1);
  private static final Duration HOOK_GRACE = Duration.ofSeconds(5);

  /** How long a cleanup hook may continue after an interruption. */
  private static final Duration CLEANUP_LIMIT = Duration.ofMinutes(4);

  /** How long to wait for the end of the output, which a process left behind may keep open. */
  private static final Duration DRAIN_LIMIT = Duration.ofSeconds(2);

  private static final int MAX_LINE_LENGTH = 4096;

  /** How a command is ended. */
  public enum Kind {
    /** A command of Intarsia. It ends its own helpers, some of which must outlive it. */
    COMMAND,
    /** A user's command. All its processes get SIGTERM, and then SIGKILL. */
    HOOK,
    /** A hook that undoes another, and so may finish after an interruption. */
    CLEANUP
  }

  private final String name;
  private final Kind kind;
  private final Duration timeout;
  private volatile long lastProgressNanos;

  /**
   * @param name the subject of messages, such as {@code the pre-command}
   * @param timeout the longest time without progress
   */
  public SupervisedProcess(String name, Kind kind, Duration timeout) {
    this.name = name;
    this.kind = kind;
    this.timeout = timeout;
  }

  /**
   * Runs a shell command, and passes on each line that it prints.
   *
   * @throws IOException unless it exits with status 0
   */
  public void runShell(String command, Map<String, String> environment, Consumer<String> lines)
      throws IOException {
    List<String> words = List.of("/bin/sh", "-c", "exec /bin/sh -c \"$1\" >&2", "sh", command);
    int status = run(words, environment, lines, lines);
    if (status != 0) {
      throw new LibraryException(name + " exited with status " + status);
    }
  }

  /**
   * Returns the exit status. The consumers are called by other threads.
   *
   * @param environment is added to that of this process
   * @throws InterruptedIOException if this thread was interrupted, which it remains
   * @throws LibraryException if the command was ended for lack of progress
   */
  public int run(
      List<String> command,
      Map<String, String> environment,
      Consumer<String> out,
      Consumer<String> err)
      throws IOException {
    List<String> words = new ArrayList<>(List.of("setsid", "/bin/sh", "-c", SCRIPT, "sh"));
    words.addAll(command);
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().putAll(environment);
    Process process = builder.start();
    lastProgressNanos = System.nanoTime();
    List<Thread> readers =
        List.of(
            Threads.ahead("output", () -> read(process.getInputStream(), out)),
            Threads.ahead("errors", () -> read(process.getErrorStream(), err)));
    try {
      return await(process, new ProcessSession(process.toHandle()));
    } finally {
      awaitUninterruptibly(() -> readers.stream().noneMatch(Thread::isAlive), DRAIN_LIMIT);
    }
  }

  private int await(Process process, ProcessSession session) throws IOException {
    long pollMillis = Math.clamp(timeout.toMillis() / 10, 100, 10_000);
    boolean isInterrupted = false;
    long interruptedNanos = 0;
    try {
      while (true) {
        try {
          if (process.waitFor(pollMillis, TimeUnit.MILLISECONDS)) {
            return process.exitValue();
          }
        } catch (InterruptedException e) {
          interruptedNanos = isInterrupted ? interruptedNanos : System.nanoTime();
          isInterrupted = true;
        }
        if (isInterrupted && (kind != Kind.CLEANUP || hasPassed(CLEANUP_LIMIT, interruptedNanos))) {
          end(process, session);
          throw new InterruptedIOException(name + " was interrupted");
        }
        if (session.hasTransferredData()) {
          lastProgressNanos = System.nanoTime();
        } else if (hasPassed(timeout, lastProgressNanos) && process.isAlive()) {
          end(process, session);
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
  private void end(Process process, ProcessSession session) {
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
    while (!condition.getAsBoolean() && !hasPassed(limit, start)) {
      isInterrupted |= Thread.interrupted();
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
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
        lastProgressNanos = System.nanoTime();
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
