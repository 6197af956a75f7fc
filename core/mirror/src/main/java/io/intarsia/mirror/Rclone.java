package io.intarsia.mirror;

import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.bytes.process.Programs;
import io.intarsia.bytes.text.DurationText;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.host.HostProgram;
import io.intarsia.library.progress.Progress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/**
 * Runs rclone, and kills it when it stops making progress.
 *
 * @param environment the user's, which may configure remotes
 * @param stall how long it may neither print a result nor advance its statistics
 */
public record Rclone(Map<String, String> environment, Duration stall) {
  /** Below rclone's own idle timeout, after which it would send the same bytes again and again. */
  public static final Duration STALL = Duration.ofMinutes(4);

  static final int DIRECTORY_NOT_FOUND = 3;

  /** Stands for the user's path, whose parameters must not appear on command lines or in URLs. */
  static final String ALIAS = "intarsiamirror:";

  static final int MAX_FILES = 20_000_000;
  static final List<String> COUNTERS =
      List.of("bytes", "checks", "transfers", "deletes", "renames", "listed");

  private static final int MAX_TRANSFER_REACHED = 8;
  private static final int MAX_DURATION_REACHED = 10;
  private static final int CHECKS_PER_STALL = 20;

  /**
   * The user's settings that would hide the statistics, change the output, skip or rename files, or
   * configure a server. Several rclone processes run at once, and cannot share a port.
   */
  private static final String IGNORED_VARIABLES =
      "RCLONE_(LOG_.*|SYSLOG|PROGRESS|QUIET|VERBOSE|INTERACTIVE|DRY_RUN|(MIN|MAX)_(AGE|SIZE)"
          + "|(EXCLUDE|INCLUDE|FILTER|FILES_FROM|IGNORE_EXISTING|UPDATE|BACKUP_DIR).*"
          + "|HASH_FILTER|METADATA_(EXCLUDE|INCLUDE|FILTER).*|NAME_TRANSFORM|ERROR_ON_NO_TRANSFER"
          + "|ABSOLUTE|CSV|SEPARATOR|TIME_FORMAT|DIR_SLASH|(DIRS|FILES)_ONLY"
          + "|RC|(RC|METRICS)_.*|ADDR|BASEURL|CERT|KEY|CLIENT_CA"
          + "|USER|USER_FROM_HEADER|PASS|HTPASSWD|PRIVATE_REPOS"
          + "|MAX_DEPTH|(COMPARE|COPY)_DEST|SUFFIX|IGNORE_SIZE|BASE64|OUTPUT_FILE|CHECKFILE)";

  /** A store is private to its owner, and so are its copies. */
  private static final List<String> PROGRAM =
      List.of("/bin/sh", "-c", "umask 077; exec rclone \"$@\"", "rclone");

  private static final List<String> OPTIONS =
      List.of("--use-json-log", "--stats=1s", "--stats-log-level=NOTICE", "--ask-password=false");

  /**
   * @param lines what it printed, even if it failed later
   * @param error why it failed; null if it succeeded
   */
  record Outcome(int status, List<String> lines, @Nullable String error) {
    /** Whether it was killed, or reached one of the user's limits. */
    boolean wasStopped() {
      return status < 0 || status == MAX_TRANSFER_REACHED || status == MAX_DURATION_REACHED;
    }
  }

  /** Sets the variable {@code RCLONE_<setting>}. */
  Rclone with(String setting, String value) {
    Map<String, String> changed = new HashMap<>(environment);
    changed.put("RCLONE_" + setting, value);
    return new Rclone(changed, stall);
  }

  /** Defines {@link #ALIAS}. */
  Rclone withAlias(String path) {
    return with("CONFIG_INTARSIAMIRROR_TYPE", "alias").with("CONFIG_INTARSIAMIRROR_REMOTE", path);
  }

  /** The variable {@code RCLONE_<name>}; empty if it is not set. */
  String setting(String name) {
    String variable = "RCLONE_" + name;
    return environment.getOrDefault(variable, System.getenv().getOrDefault(variable, ""));
  }

  /** A setting that is a positive number. */
  int count(String name, int otherwise) {
    return setting(name).matches("[1-9]\\d{0,5}") ? Integer.parseInt(setting(name)) : otherwise;
  }

  /** Servers other than object stores often limit connections, and each request takes one. */
  int checkers(Backend backend) {
    return count("CHECKERS", backend.isBucket() ? 8 : 4);
  }

  /** Waits between two attempts for as long as the user has asked. */
  void pauseBeforeRetry() throws InterruptedIOException {
    String pause = setting("RETRIES_SLEEP");
    if (pause.matches("(?=.)(\\d{1,6}h)?(\\d{1,6}m)?(\\d{1,6}(\\.\\d{1,9})?s)?")) {
      Duration time = Collections.min(List.of(Duration.parse("PT" + pause), stall));
      Waits.await("rclone", () -> Thread.sleep(time));
    }
  }

  /** The environment that rclone gets. */
  Map<String, String> variables() {
    Map<String, String> all = new HashMap<>(System.getenv());
    all.putAll(environment);
    return all;
  }

  /**
   * Runs a command.
   *
   * @param progress receives the bytes transferred, and 0 for any other step
   */
  Outcome run(List<String> words, Progress progress) throws IOException {
    Process process = Programs.start(process(words));
    try {
      process.getOutputStream().close();
      return await(process, new Output(progress));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for rclone");
    } finally {
      HostProgram.kill(process);
    }
  }

  ProcessBuilder process(List<String> words) {
    List<String> command = new ArrayList<>(PROGRAM);
    command.addAll(OPTIONS);
    command.addAll(words);
    ProcessBuilder builder = new ProcessBuilder(command);
    // Otherwise rclone spends half of its start-up on a table for its terminal interface.
    builder.environment().put("TCELL_MINIMIZE", "1");
    builder.environment().putAll(environment);
    builder.environment().keySet().removeIf(name -> name.matches(IGNORED_VARIABLES));
    return builder;
  }

  private Outcome await(Process process, Output output) throws InterruptedException {
    Thread results = read(ProgramOutput.lines(process), output::result);
    Thread log = read(ProgramOutput.errorLines(process), output::log);
    long seen = 0;
    int idleChecks = 0;
    while (!process.waitFor(stall.dividedBy(CHECKS_PER_STALL))) {
      long steps = output.steps.get();
      idleChecks = steps == seen ? idleChecks + 1 : 0;
      seen = steps;
      if (idleChecks == CHECKS_PER_STALL) {
        return output.failed(-1, "rclone made no progress for " + DurationText.of(stall));
      }
    }
    if (!results.join(stall)) {
      return output.failed(-1, "rclone's output did not end");
    }
    log.join(stall.dividedBy(CHECKS_PER_STALL)); // its ssh may keep the pipe open
    int status = process.exitValue();
    return status == 0 ? output.succeeded() : output.failed(status, "rclone failed");
  }

  private static Thread read(BufferedReader in, Consumer<String> lines) {
    return Thread.ofPlatform()
        .daemon()
        .name("rclone")
        .start(() -> {
          try {
            in.lines().forEach(lines);
          } catch (UncheckedIOException e) {
            // The process was killed.
          }
        });
  }

  /** Collects what one process prints. */
  private static final class Output {
    private final Progress progress;
    private final AtomicLong steps = new AtomicLong();
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Long> counters = new HashMap<>();
    private final RcloneLog log = new RcloneLog();

    Output(Progress progress) {
      this.progress = progress;
    }

    synchronized void result(String line) {
      if (lines.size() < MAX_FILES) {
        steps.incrementAndGet();
        lines.add(line);
        progress.advance(0);
      }
    }

    synchronized void log(String line) {
      count(log.add(line).path("stats"));
    }

    /** Failed attempts reset some counters, so only a new maximum is progress. */
    private void count(JsonNode stats) {
      for (String name : COUNTERS) {
        long before = counters.getOrDefault(name, 0L);
        long now = stats.path(name).asLong(0);
        if (now > before) {
          counters.put(name, now);
          steps.incrementAndGet();
          progress.advance(name.equals("bytes") ? now - before : 0);
        }
      }
    }

    synchronized Outcome succeeded() {
      return lines.size() < MAX_FILES
          ? new Outcome(0, lines, null)
          : failed(-1, "rclone listed too many files");
    }

    synchronized Outcome failed(int status, String what) {
      return new Outcome(status, List.copyOf(lines), log.explain(what));
    }
  }
}
