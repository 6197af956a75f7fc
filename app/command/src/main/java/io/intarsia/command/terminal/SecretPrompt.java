package io.intarsia.command.terminal;

import io.intarsia.bytes.process.ProgramInput;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.bytes.process.Programs;
import java.io.ByteArrayOutputStream;
import java.io.Console;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Prompts on the terminal without echo, even if input or output is redirected. */
final class SecretPrompt {
  private static final String TERMINAL = "/dev/tty";
  private static final int MAX_BYTES = 1 << 13;
  private static final char REPLACEMENT = '\uFFFD';

  private SecretPrompt() {}

  /**
   * A typed line. Both forms have U+FFFD in place of bytes that cannot be decoded.
   *
   * @param text decoded as UTF-8 if it is valid, and otherwise in the encoding of the user's locale
   */
  record Answer(String text, String asUtf8) {
    boolean isDecoded() {
      return text.indexOf(REPLACEMENT) < 0;
    }

    @Override
    public String toString() {
      return "secret";
    }
  }

  /** Returns null at the end of input, or if the command is not run from a terminal. */
  static @Nullable Answer ask(String prompt, Streams streams) throws IOException {
    // Shell completion and helper processes have a controlling terminal too, but must not prompt.
    String saved = streams.errIsTerminal() || streams.inIsTerminal() ? stty("-g") : null;
    if (saved == null) {
      return askConsole(prompt);
    }
    byte[] typed;
    // Unlike a stream, a channel can be interrupted, so Ctrl-C restores the echo.
    try (FileChannel terminal =
        FileChannel.open(Path.of(TERMINAL), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      if (stty("-echo") == null) {
        return null;
      }
      terminal.write(StandardCharsets.UTF_8.encode(prompt));
      typed = readLine(terminal);
      terminal.write(StandardCharsets.UTF_8.encode("\n"));
    } finally {
      stty(saved);
    }
    if (typed == null) {
      return null;
    }
    String utf8 = new String(typed, StandardCharsets.UTF_8);
    Answer answer = new Answer(utf8, utf8);
    return answer.isDecoded() ? answer : new Answer(new String(typed, charset(streams)), utf8);
  }

  /** For a terminal that is not the controlling one, as under {@code su -c}. */
  private static @Nullable Answer askConsole(String prompt) {
    Optional<Console> console = Optional.ofNullable(System.console()).filter(Console::isTerminal);
    char[] typed = console.isEmpty() ? null : console.get().readPassword("%s", prompt);
    return typed == null ? null : new Answer(new String(typed), new String(typed));
  }

  /** The encoding of the user's locale, which the launcher has replaced for this process. */
  private static Charset charset(Streams streams) throws IOException {
    ProcessBuilder locale = new ProcessBuilder("/bin/sh", "-c", "locale charmap 2>/dev/null");
    Map<String, String> variables = streams.environment();
    String all = variables.get("INTARSIA_USER_LC_ALL");
    if (all != null) {
      locale.environment().put("LC_ALL", all);
    }
    String name = ProgramOutput.text(Programs.start(ProgramInput.none(locale))).strip();
    return Charset.forName(name, StandardCharsets.UTF_8);
  }

  /** Returns the output, or null on failure. Works after an interrupt too. */
  private static @Nullable String stty(String setting) throws IOException {
    Process stty = Programs.start(new ProcessBuilder("stty", "-F", TERMINAL, setting));
    String output = ProgramOutput.text(stty).strip();
    return stty.onExit().join().exitValue() == 0 ? output : null;
  }

  private static byte @Nullable [] readLine(FileChannel terminal) throws IOException {
    ByteArrayOutputStream line = new ByteArrayOutputStream();
    ByteBuffer next = ByteBuffer.allocate(1);
    while (line.size() < MAX_BYTES && terminal.read(next.clear()) > 0) {
      if (next.get(0) == '\n' || next.get(0) == '\r') {
        return line.toByteArray();
      }
      line.write(next.get(0));
    }
    return null;
  }
}
