package io.intarsia.interop.vmbackup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.intarsia.cli.InProcess;
import io.intarsia.interop.Cli;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/**
 * Runs many commands in one child JVM. It suits commands that need environment variables of their
 * own, which the test's JVM cannot provide, and saves a JVM start for each.
 */
final class ResidentCli implements AutoCloseable {
  private final List<String> wrapper;

  /** Null if each command is to get its own process. */
  private final @Nullable Process process;

  /**
   * @param wrapper the command that sets the environment, such as {@code env NAME=VALUE}
   */
  ResidentCli(List<String> wrapper) throws IOException {
    this.wrapper = wrapper;
    List<String> command = new ArrayList<>(wrapper);
    command.addAll(Cli.jvm(ResidentCli.class.getName()));
    command.addAll(wrapper.size() + 1, Cli.launcherOptions());
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put("LC_ALL", "C.UTF-8");
    builder.redirectError(ProcessBuilder.Redirect.INHERIT);
    process = Cli.ALWAYS_PROCESSES ? null : builder.start();
  }

  /** Runs a command on the store of {@code cli}. */
  Cli.Outcome run(Cli cli, Object... args) {
    if (process == null) {
      return Cli.end(cli.start(wrapper, args), args);
    }
    try {
      Writer requests = process.outputWriter(UTF_8);
      requests.write(JsonMapper.shared().writeValueAsString(cli.words(args)) + "\n");
      requests.flush();
      String reply = process.inputReader(UTF_8).readLine();
      if (reply == null) {
        throw new AssertionError(List.of(args) + ": the JVM has exited");
      }
      return JsonMapper.shared().readValue(reply, Cli.Outcome.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    if (process != null) {
      process.destroyForcibly().onExit().join();
    }
  }

  /** The child: reads one command per line and writes one outcome per line, both as JSON. */
  public static void main(String[] args) throws IOException {
    BufferedReader requests = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line; (line = requests.readLine()) != null; ) {
      ByteArrayOutputStream out = new ByteArrayOutputStream();
      ByteArrayOutputStream err = new ByteArrayOutputStream();
      List<String> words = List.of(JsonMapper.shared().readValue(line, String[].class));
      int status = InProcess.run(words, out, err);
      Cli.Outcome outcome = new Cli.Outcome(status, out.toByteArray(), err.toString(UTF_8));
      System.out.println(JsonMapper.shared().writeValueAsString(outcome));
    }
  }
}
