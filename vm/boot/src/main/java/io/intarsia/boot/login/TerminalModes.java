package io.intarsia.boot.login;

import io.intarsia.bytes.process.ProgramInput;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.bytes.process.Programs;
import java.io.Closeable;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.util.ArrayList;
import java.util.List;

/** The settings of the terminal on this process's standard input. */
public final class TerminalModes {
  private TerminalModes() {}

  /** Zeros if it is unknown. */
  public record Size(int rows, int columns) {}

  static boolean isInputATerminal() throws IOException {
    return !stty("-g").isEmpty();
  }

  /** Changes the settings, with the words of stty, until the result is closed. */
  public static Closeable set(String... modes) throws IOException {
    String settings = stty("-g");
    stty(modes);
    return () -> {
      if (!settings.isEmpty()) {
        stty(settings);
      }
    };
  }

  public static Size size() throws IOException {
    String[] numbers = stty("size").split(" ", -1);
    return numbers.length == 2
        ? new Size(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]))
        : new Size(0, 0);
  }

  /** Returns the output, which is empty if standard input is not a terminal. */
  private static String stty(String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of("stty"));
    command.addAll(List.of(arguments));
    Process stty =
        Programs.start(
            ProgramInput.inherited(new ProcessBuilder(command)).redirectError(Redirect.DISCARD));
    String output = ProgramOutput.text(stty);
    stty.onExit().join();
    return output.strip();
  }
}
