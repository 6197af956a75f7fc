package io.intarsia.nightly.settings;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Reads the variables of a service other than the nightly job. */
public final class ServiceVariables {
  private ServiceVariables() {}

  /** Reads a file such as /etc/default/intarsia-patch. */
  public static Map<String, String> read(Path file) throws IOException {
    Assignments found = new Assignments();
    Map<String, String> variables = new HashMap<>();
    EnvironmentFile.read(file, found)
        .forEach((name, each) -> variables.put(name, each.value().strip()));
    if (!found.problems.isEmpty()) {
      throw new IOException(found.problems.getFirst());
    }
    return variables;
  }

  /** Splits a value into a command's arguments. */
  public static List<String> words(String value) {
    return new OptionWords(value).words().stream().map(OptionWords.Word::text).toList();
  }
}
