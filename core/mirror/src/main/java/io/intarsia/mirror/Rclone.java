package io.intarsia.mirror;

import io.intarsia.bytes.process.Programs;
import io.intarsia.bytes.text.DurationText;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import io.intarsia.library.host.Json;
import io.intarsia.library.progress.Progress;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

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

  /** The status of a process that was killed after {@link #MAX_ERRORS} errors. */
  static final int TOO_MANY_ERRORS = -2;

  static final int MAX_ERRORS = 50;

  private static final int MAX_TRANSFER_REACHED = 8;
  private static final int MAX_DURATION_REACHED = 10;
  private static final int CHECKS_PER_STALL = 20;
  private static final int MAX_TEXT = 4096;
  private static final int MAX_LINES = 20_000_000;
  private static final List<String> COUNTERS =
      List.of("bytes", "checks", "transfers", "deletes", "renames", "listed");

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

  /** Settings that keep rclone from creating a bucket before its first upload. */
  private static final List<String> EXISTING_BUCKET =
      List.of(
          "RCLONE_S3_NO_CHECK_BUCKET",
          "RCLONE_GCS_NO_CHECK_BUCKET",
          "RCLONE_OOS_NO_CHECK_BUCKET",
          "RCLONE_AZUREBLOB_NO_CHECK_CONTAINER");

  /**
   * @param lines what it printed, even if it failed later
   * @param error why it failed; null if it succeeded
   * @param failedFiles the first error that it logged for each file
   */
  record Outcome(
      int status, List<String> lines, @Nullable String error, Map<String, String> failedFiles) {
    /** Whether it was killed, or reached one of the user's limits. */
    boolean wasStopped() {
      return status < 0 || status == MAX_TRANSFER_REACHED || status == MAX_DURATION_REACHED;
    }
  }

  /** For a bucket that is known to exist. Credentials for one bucket may not try to create it. */
  Rclone withExistingBucket() {
    Map<String, String> changed = new HashMap<>(environment);
    EXISTING_BUCKET.forEach(name -> changed.put(name, "true"));
    return new Rclone(changed, stall);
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
    return run(words, Redirect.PIPE, progress);
  }

  /** Runs a command whose output is not text. */
  Outcome run(List<String> words, Redirect output, Progress progress) throws IOException {
    Process process = Programs.start(process(words).redirectOutput(output));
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
    Thread results = read(process.inputReader(StandardCharsets.UTF_8), output::result);
    Thread log = read(process.errorReader(StandardCharsets.UTF_8), output::log);
    long seen = 0;
    int idleChecks = 0;
    while (!process.waitFor(stall.dividedBy(CHECKS_PER_STALL))) {
      long steps = output.steps.get();
      idleChecks = steps == seen ? idleChecks + 1 : 0;
      seen = steps;
      if (idleChecks == CHECKS_PER_STALL) {
        return output.failed(-1, "rclone made no progress for " + DurationText.of(stall));
      }
      if (output.errors.get() > MAX_ERRORS) {
        return output.failed(TOO_MANY_ERRORS, "rclone was stopped after " + MAX_ERRORS + " errors");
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
    private final AtomicLong errors = new AtomicLong();
    private final List<String> lines = new ArrayList<>();
    private final Map<String, Long> counters = new HashMap<>();
    private final Map<String, String> failedFiles = new HashMap<>();
    private String firstError = "";
    private String plainText = "";

    Output(Progress progress) {
      this.progress = progress;
    }

    synchronized void result(String line) {
      if (lines.size() < MAX_LINES) {
        steps.incrementAndGet();
        lines.add(line);
        progress.advance(0);
      }
    }

    synchronized void log(String line) {
      Json entry;
      try {
        entry = Json.parse(line);
      } catch (LibraryException e) {
        // Fatal errors are plain text, after a timestamp, and may span several lines.
        plainText += " " + line.replaceFirst("^[\\d/]+ [\\d:]+ ", "");
        plainText = plainText.substring(Math.max(0, plainText.length() - MAX_TEXT));
        return;
      }
      if (entry.members().containsKey("stats")) {
        count(entry.at("stats"));
      } else if (entry.text("level").matches("error|critical|fatal")) {
        String message = entry.text("msg");
        if (entry.text("objectType").endsWith("Object")) {
          String file = entry.text("object");
          failedFiles.putIfAbsent(file, message);
          message = message.contains(file) ? message : file + ": " + message;
        }
        if (errors.incrementAndGet() == 1) {
          firstError = message; // later ones only sum up
        }
      }
    }

    /** Failed attempts reset some counters, so only a new maximum is progress. */
    private void count(Json stats) {
      for (String name : COUNTERS) {
        long before = counters.getOrDefault(name, 0L);
        long now = stats.text(name).matches("\\d{1,18}") ? Long.parseLong(stats.text(name)) : 0;
        if (now > before) {
          counters.put(name, now);
          steps.incrementAndGet();
          progress.advance(name.equals("bytes") ? now - before : 0);
        }
      }
    }

    synchronized Outcome succeeded() {
      return lines.size() < MAX_LINES
          ? new Outcome(0, lines, null, Map.of())
          : failed(-1, "rclone listed too many files");
    }

    synchronized Outcome failed(int status, String what) {
      String reason =
          (firstError.isEmpty() ? plainText : firstError).strip().replaceAll("\\s+", " ");
      return new Outcome(
          status,
          List.copyOf(lines),
          reason.isEmpty() ? what : what + ": " + reason,
          Map.copyOf(failedFiles));
    }
  }
}
