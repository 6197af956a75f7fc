package io.intarsia.command.terminal;

import io.intarsia.bytes.process.Programs;
import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Prompts on the terminal without echo, even if input or output is redirected. */
final class SecretPrompt {
  private static final String TERMINAL = "/dev/tty";
  private static final int MAX_BYTES = 1 << 13;

  private SecretPrompt() {}

  /** Returns null at the end of input, or if the command is not run from a terminal. */
  static char @Nullable [] ask(String prompt, Streams streams) throws IOException {
    Optional<Console> console = Optional.ofNullable(System.console()).filter(Console::isTerminal);
    if (console.isPresent()) {
      return console.get().readPassword("%s", prompt);
    }
    // Shell completion and helper processes have a controlling terminal too, but must not prompt.
    if (!streams.errIsTerminal() && !streams.inIsTerminal()) {
      return null;
    }
    String saved = stty("-g");
    if (saved == null) {
      return null;
    }
    // Unlike a stream, a channel can be interrupted, so Ctrl-C restores the echo.
    try (FileChannel terminal =
        FileChannel.open(Path.of(TERMINAL), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      if (stty("-echo") == null) {
        return null;
      }
      terminal.write(StandardCharsets.UTF_8.encode(prompt));
      char[] typed = readLine(terminal);
      terminal.write(StandardCharsets.UTF_8.encode("\n"));
      return typed;
    } finally {
      stty(saved);
    }
  }

  /** Returns the output, or null on failure. Works after an interrupt too. */
  private static @Nullable String stty(String setting) throws IOException {
    Process stty = Programs.start(new ProcessBuilder("stty", "-F", TERMINAL, setting));
    String output = stty.inputReader(StandardCharsets.UTF_8).readAllAsString().strip();
    return stty.onExit().join().exitValue() == 0 ? output : null;
  }

  private static char @Nullable [] readLine(FileChannel terminal) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    ByteBuffer next = ByteBuffer.allocate(1);
    while (line.size() < MAX_BYTES && terminal.read(next.clear()) > 0) {
      if (next.get(0) == '\n' || next.get(0) == '\r') {
        return line.toString(StandardCharsets.UTF_8).toCharArray();
      }
      line.write(next.get(0));
    }
    return null;
  }
}
