package io.intarsia.cli.terminal;

import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.bytes.process.Programs;
import io.intarsia.command.terminal.Streams;
import java.io.File;
import java.io.IOException;

public final class TerminalWidth {
  private static final int DEFAULT = 80;
  private static final int MIN = 40;

  private TerminalWidth() {}

  /** Returns $COLUMNS if it is valid, otherwise the width of standard output's terminal, or 80. */
  public static int of(Streams streams) {
    String columns = streams.environment().getOrDefault("COLUMNS", "");
    if (!isValid(columns) && streams.outIsTerminal()) {
      columns = askTerminal();
    }
    return isValid(columns) ? Math.max(MIN, Integer.parseInt(columns)) : DEFAULT;
  }

  private static boolean isValid(String columns) {
    return columns.matches("[1-9]\\d{0,3}");
  }

  private static String askTerminal() {
    ProcessBuilder stty =
        new ProcessBuilder("stty", "size")
            .redirectInput(new File("/proc/self/fd/1"))
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try {
      String rowsAndColumns = ProgramOutput.text(Programs.start(stty)).strip();
      return rowsAndColumns.substring(rowsAndColumns.indexOf(' ') + 1);
    } catch (IOException e) {
      return "";
    }
  }
}
