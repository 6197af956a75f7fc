package io.intarsia.library.history;

import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A letter for each disk of a version: upper case if it is stored, lower case if excluded. A digit
 * identifies the VM.
 */
record ListedDisks(Map<Integer, String> letters) implements BackupDisks {
  @Override
  public String vm(int version) {
    return letters.getOrDefault(version, "").replaceAll("\\D", "");
  }

  @Override
  public Set<String> stored(int version) {
    return names(letters.getOrDefault(version, "").replaceAll("[a-z]", ""));
  }

  @Override
  public Set<String> defined(int version) {
    return names(letters.getOrDefault(version, "").toUpperCase(Locale.ROOT));
  }

  private static Set<String> names(String letters) {
    return letters
        .chars()
        .filter(Character::isLetter)
        .mapToObj(Character::toString)
        .collect(Collectors.toSet());
  }
}
