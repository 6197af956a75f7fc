package io.intarsia.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.command.terminal.Streams;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;

/**
 * Replaces ssh with named pipes to a forced command in this process.
 *
 * @param directory gets the last login's traffic, in the files {@code sent} and {@code received}
 */
public record PipedSsh(Path directory, List<String> forcedCommand) {
  /** Runs a client, which may log in once. */
  public Run run(Map<String, String> environment, String... args) throws Exception {
    Path pipes = Files.createTempDirectory(directory, "login");
    assertThat(new ProcessBuilder("mkfifo", pipes + "/up", pipes + "/down").start().waitFor())
        .isZero();
    FutureTask<Integer> server = new FutureTask<>(() -> serve(pipes));
    Thread.ofPlatform().daemon().start(server);
    Map<String, String> withSsh = new HashMap<>(environment);
    withSsh.put(
        "INTARSIA_SSH_COMMAND",
        """
        f() { cd '%s'; printf %%s "$4" >asked; exec 3<&0; tee ../sent <&3 >up 2>&- & tee ../received <down; cat err >&2; }; f\
        """
            .formatted(pipes));
    Run run = Run.in(withSsh, false, args);
    if (!Files.exists(pipes.resolve("asked"))) {
      new FileOutputStream(pipes + "/up").close(); // ends the wait for a login
    }
    server.get();
    return run;
  }

  private int serve(Path pipes) throws IOException {
    try (InputStream in = new FileInputStream(pipes + "/up")) {
      Path asked = pipes.resolve("asked");
      if (!Files.exists(asked)) {
        return 0;
      }
      try (PrintStream err = new PrintStream(pipes + "/err", UTF_8);
          OutputStream out = new FileOutputStream(pipes + "/down")) {
        Map<String, String> environment = Map.of("SSH_ORIGINAL_COMMAND", Files.readString(asked));
        return Main.run(
            forcedCommand.toArray(String[]::new),
            new Streams(in, out, err, false, false, environment));
      }
    }
  }
}
