package io.intarsia.live;

import io.intarsia.bytes.file.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The process that has a live image open and its commit socket, as stored beside the lock. */
record Owner(long pid, String command, Path socket) {
  private static final int MAX_COMMAND = 100;
  private static final String PROGRAM = "io.intarsia.cli.Main";

  static Owner ofProcess(Path socket) {
    ProcessHandle process = ProcessHandle.current();
    List<String> arguments = List.of(process.info().arguments().orElse(new String[0]));
    int program = arguments.indexOf(PROGRAM);
    String command =
        program < 0
            ? process.info().command().orElse("java")
            : "intarsia " + String.join(" ", arguments.subList(program + 1, arguments.size()));
    String line = command.replaceAll("\\p{Cntrl}", "?");
    return new Owner(
        process.pid(), line.substring(0, Math.min(line.length(), MAX_COMMAND)), socket);
  }

  /** Returns null if the file is missing or incomplete. */
  static @Nullable Owner read(Path file) throws IOException {
    try {
      List<String> lines = Files.readAllLines(file);
      return lines.size() < 3
          ? null
          : new Owner(Long.parseLong(lines.get(0)), lines.get(1), Path.of(lines.get(2)));
    } catch (NoSuchFileException | NumberFormatException e) {
      return null;
    }
  }

  void write(Path file) throws IOException {
    AtomicFile.write(file, pid + "\n" + command + "\n" + socket + "\n", false);
  }

  /** As in {@code process 4711 (intarsia nbd live/vm)}. */
  @Override
  public String toString() {
    return "process " + pid + " (" + command + ")";
  }
}
