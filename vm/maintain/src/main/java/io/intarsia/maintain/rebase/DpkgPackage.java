package io.intarsia.maintain.rebase;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A package in dpkg's status.
 *
 * @param record all that stands there
 */
record DpkgPackage(Stanza record) {
  String name() {
    return record.get("Package");
  }

  String architecture() {
    return record.get("Architecture");
  }

  String version() {
    return record.get("Version");
  }

  /** What the administrator wants: {@code install}, {@code hold} ... */
  String wanted() {
    return record.get("Status").split(" ", 2)[0];
  }

  /** What is there: {@code installed}, {@code config-files} ... */
  String state() {
    String status = record.get("Status");
    return status.substring(status.lastIndexOf(' ') + 1);
  }

  /**
   * What a system can have once: the name, for other machines' packages with the architecture.
   *
   * @param machine architecture of the system
   */
  String key(String machine) {
    boolean own = architecture().equals("all") || architecture().equals(machine);
    return own ? name() : name() + ":" + architecture();
  }

  /** MD5 of its configuration files as they came with it, by the paths that it gives them. */
  Map<String, String> configuration() {
    Map<String, String> sums = new LinkedHashMap<>();
    for (String line : record.get("Conffiles").split("\n", -1)) {
      String[] words = line.strip().split(" ", -1);
      if (words.length == 2) {
        sums.put(words[0], words[1]);
      }
    }
    return sums;
  }

  /** Whether a file for configuration is left from an older version. */
  boolean isObsolete(String path) {
    return record.get("Conffiles").contains(path + " ") && !configuration().containsKey(path);
  }
}
