package io.intarsia.cli;

import io.intarsia.command.ExitStatus;
import io.intarsia.command.terminal.StandardOutput;
import io.intarsia.command.terminal.Streams;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One command run in this process. */
public record Run(int status, byte[] out, String err) {
  private static final JsonMapper MAPPER = JsonMapper.builder().build();

  /** Runs a command whose default store is {@code home/.intarsia}. */
  public static Run at(Path home, String... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Run run = into(out, home, args);
    return new Run(run.status, out.toByteArray(), run.err);
  }

  /**
   * Runs a command with these environment variables, optionally with standard error on a terminal.
   */
  public static Run in(Map<String, String> environment, boolean terminal, String... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    Run run = into(out, environment, terminal, args);
    return new Run(run.status, out.toByteArray(), run.err);
  }

  /** Runs a command whose standard output goes elsewhere. */
  static Run into(OutputStream out, Path home, String... args) {
    return into(out, Map.of("HOME", home.toString()), false, args);
  }

  static Run into(
      OutputStream out, Map<String, String> environment, boolean terminal, String... args) {
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Streams streams =
        new Streams(
            new ByteArrayInputStream(new byte[0]),
            new StandardOutput(out),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            false,
            terminal,
            environment);
    int status = Invocation.run(args, streams);
    return new Run(status, new byte[0], err.toString(StandardCharsets.UTF_8));
  }

  /** Runs a command with these streams, and returns its exit status. */
  public static int statusOf(String[] args, Streams streams) {
    return Invocation.run(args, streams);
  }

  /** Starts a server command, runs an action once it has printed its address, and stops it. */
  public static Run serving(Path home, Runnable meanwhile, String... args) {
    Thread server = Thread.currentThread();
    ByteArrayOutputStream out =
        new ByteArrayOutputStream() {
          private boolean done;

          @Override
          public void flush() {
            if (!done) {
              done = true;
              meanwhile.run();
              server.interrupt();
            }
          }
        };
    Run run = into(out, home, args);
    return new Run(run.status, out.toByteArray(), run.err);
  }

  /** Runs a command that must succeed. */
  public static Run good(Path home, String... args) {
    return expecting(ExitStatus.DONE, home, args);
  }

  /** Runs a command that must end with this status. */
  public static Run expecting(int status, Path home, String... args) {
    Run run = at(home, args);
    if (run.status != status) {
      throw new AssertionError(String.join(" ", args) + ": " + run.status + ", " + run.err);
    }
    return run;
  }

  /** Runs a command that must succeed, with {@code --json} appended, and parses its output. */
  public static JsonNode json(Path home, String... args) {
    String[] words = new String[args.length + 1];
    System.arraycopy(args, 0, words, 0, args.length);
    words[args.length] = "--json";
    return MAPPER.readTree(good(home, words).out);
  }

  public String text() {
    return new String(out, StandardCharsets.UTF_8);
  }

  public static Run withInput(Map<String, String> environment, String input, List<String> words) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Streams streams =
        new Streams(
            new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
            out,
            new PrintStream(err, true, StandardCharsets.UTF_8),
            false,
            false,
            environment);
    int status = Invocation.run(words.toArray(String[]::new), streams);
    return new Run(status, out.toByteArray(), err.toString(StandardCharsets.UTF_8));
  }
}
