package io.intarsia.command;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The default store location, in the user's home directory. */
final class DefaultStore {
  private static final String NAME = ".intarsia";
  private static final int HOME_FIELD = 5;

  private DefaultStore() {}

  /** Under sudo, the invoking user's store is used unless root has its own. */
  static Path of(Map<String, String> environment) {
    Path own = Path.of(environment.getOrDefault("HOME", "/"), NAME);
    String caller = environment.get("SUDO_USER");
    if (caller == null || Files.exists(own)) {
      return own;
    }
    try {
      for (String line : Files.readAllLines(Path.of("/etc/passwd"), StandardCharsets.ISO_8859_1)) {
        String[] fields = line.split(":", -1);
        if (fields[0].equals(caller) && fields.length > HOME_FIELD) {
          Path others = Path.of(fields[HOME_FIELD], NAME);
          return Files.exists(others) ? others : own;
        }
      }
    } catch (IOException e) {
      return own; // the "no store" error will show this path
    }
    return own;
  }
}
