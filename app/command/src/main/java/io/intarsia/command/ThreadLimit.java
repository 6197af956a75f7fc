package io.intarsia.command;

import io.intarsia.bytes.text.WrittenText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The setting that limits worker threads, so that a hypervisor can reserve its CPUs for VMs. */
public final class ThreadLimit {
  private static final String VARIABLE = "INTARSIA_THREADS";

  private ThreadLimit() {}

  /**
   * The limit from the environment, the user's file or the host's, in that order; {@link
   * Integer#MAX_VALUE} if there is none.
   */
  public static int of(Map<String, String> environment) throws IOException {
    String variable = environment.getOrDefault(VARIABLE, "").strip();
    if (!variable.isEmpty()) {
      return parse(variable, "$" + VARIABLE);
    }
    for (Path file : files(environment)) {
      ConfigFile.Setting setting = ConfigFile.threads(text(file), file);
      if (setting != null) {
        return parse(setting.value(), setting.where() + "threads");
      }
    }
    return Integer.MAX_VALUE;
  }

  private static List<Path> files(Map<String, String> environment) {
    try {
      return DefaultStore.files(environment);
    } catch (InvalidPathException e) {
      return List.of(); // $HOME is not valid UTF-8, which matters only for finding the store
    }
  }

  /** An unreadable file must not stop commands that are given their store. */
  private static String text(Path file) {
    try {
      return Files.isRegularFile(file) ? WrittenText.read(file) : "";
    } catch (IOException e) {
      return "";
    }
  }

  private static int parse(String value, String name) throws IOException {
    if (!value.matches("[0-9]{1,9}")) {
      throw new IOException(
          name + " must be a number of threads, or 0 for no limit, not '" + value + "'");
    }
    int threads = Integer.parseInt(value);
    return threads == 0 ? Integer.MAX_VALUE : threads;
  }
}
