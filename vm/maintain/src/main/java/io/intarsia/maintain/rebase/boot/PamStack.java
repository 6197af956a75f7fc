package io.intarsia.maintain.rebase.boot;

import io.intarsia.maintain.rebase.files.SystemFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A file {@code /etc/pam.d/common-TYPE}, and the copy of its generated lines by which {@code
 * pam-auth-update} recognizes the administrator's edits.
 */
record PamStack(String text, String saved) {
  static final String STATE = "/var/lib/pam/";

  private static final String PROFILE = "Module: ";
  private static final String BLOCK_START = "# (here are the|and here are more) per-package .*";
  private static final String BLOCK_END = "# (here's the fallback|end of pam-auth-update) .*";

  static PamStack of(SystemFiles files, String type) throws IOException {
    return new PamStack(files.read(path(type)), files.read(STATE + type));
  }

  static String path(String type) {
    return "/etc/pam.d/common-" + type;
  }

  List<String> profiles() {
    return saved
        .lines()
        .filter(line -> line.startsWith(PROFILE) && !line.equals(PROFILE + "null"))
        .map(line -> line.substring(PROFILE.length()))
        .toList();
  }

  /**
   * What the profiles do not explain: the text around the generated blocks, and the added and
   * removed options. Null if the blocks have other edits, so that the tool no longer maintains
   * them.
   */
  @Nullable List<String> edits() {
    List<String> edits = new ArrayList<>();
    List<String> generated =
        saved.lines().filter(line -> !line.isBlank() && !line.startsWith(PROFILE)).toList();
    int next = 0;
    boolean isInBlock = false;
    for (String line : text.lines().toList()) {
      isInBlock &= !line.matches(BLOCK_END);
      if (!isInBlock) {
        edits.add(line);
      } else if (next == generated.size()
          || !compare(words(generated.get(next++)), words(line.replaceFirst("^\\S+", "")), edits)) {
        return null;
      }
      isInBlock |= line.matches(BLOCK_START);
    }
    return next > 0 && next == generated.size() ? edits : null;
  }

  /** Adds the changed options; false if the control or the module differs. */
  private static boolean compare(List<String> generated, List<String> found, List<String> edits) {
    if (Math.min(generated.size(), found.size()) < 2
        || !generated.subList(0, 2).equals(found.subList(0, 2))) {
      return false;
    }
    String module = generated.get(0) + " " + generated.get(1);
    found.stream()
        .filter(option -> !generated.contains(option))
        .sorted()
        .forEach(option -> edits.add(module + " +" + option));
    generated.stream()
        .filter(option -> !found.contains(option))
        .forEach(option -> edits.add(module + " -" + option));
    return true;
  }

  /** The control without the lengths of its jumps, the module, and its options. */
  private static List<String> words(String line) {
    String text = line.strip();
    int end = text.startsWith("[") ? text.indexOf(']') + 1 : 0;
    String control = text.substring(0, end).replaceAll("=(end|\\d+)|\\s", "");
    return List.of((control + text.substring(end)).split("\\s+", -1));
  }
}
