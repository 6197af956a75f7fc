package io.intarsia.live;

import io.intarsia.bytes.file.AtomicFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The process that has a live image open and its commit socket, as stored beside the lock. Its
 * command line is not stored, because it may contain names and passwords.
 */
record Owner(long pid, Path socket) {
  private static final int MAX_COMMAND = 100;
  private static final String PROGRAM = "\0io.intarsia.cli.Main\0";

  static Owner ofProcess(Path socket) {
    return new Owner(ProcessHandle.current().pid(), socket);
  }

  /** Returns null if the file is missing or incomplete. */
  static @Nullable Owner read(Path file) throws IOException {
    try {
      List<String> lines = Files.readAllLines(file);
      return lines.size() < 3
          ? null
          : new Owner(Long.parseLong(lines.get(0)), Path.of(lines.get(2)));
    } catch (NoSuchFileException | NumberFormatException e) {
      return null;
    }
  }

  void write(Path file) throws IOException {
    AtomicFile.write(file, pid + "\nintarsia\n" + socket + "\n", false);
  }

  /** As in {@code process 4711 (intarsia nbd live/vm)}; without a command that we cannot see. */
  @Override
  public String toString() {
    String command = command();
    return "process " + pid + (command == null ? "" : " (" + command + ")");
  }

  private @Nullable String command() {
    String words;
    try {
      words =
          new String(
              Files.readAllBytes(Path.of("/proc/" + pid + "/cmdline")), StandardCharsets.UTF_8);
    } catch (IOException e) {
      return null; // it has ended, or is in another PID namespace
    }
    int program = words.indexOf(PROGRAM);
    if (program < 0) {
      return null;
    }
    String arguments = words.substring(program + PROGRAM.length()).replace('\0', ' ');
    String line = ("intarsia " + arguments).strip().replaceAll("\\p{Cntrl}", "?");
    return line.substring(0, Math.min(line.length(), MAX_COMMAND));
  }
}
