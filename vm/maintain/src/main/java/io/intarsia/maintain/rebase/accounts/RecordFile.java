package io.intarsia.maintain.rebase.accounts;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Files of keyed records, which are merged record by record. */
public enum RecordFile {
  /** Accounts: colon-separated fields, the first of which is the key. */
  ACCOUNTS("/etc/(passwd|shadow)"),
  /** The ranges of IDs that users have for their containers. */
  RANGES("/etc/sub[ug]id"),
  /** Like accounts, with a list of members at the end. */
  GROUPS("/etc/(group|gshadow)"),
  /** Lines that are their own key. */
  LINES("/etc/shells|/var/lib/dpkg/arch|/etc/dnf/plugins/versionlock\\.list"),
  /** Lines whose key is their last word. */
  PATHS("/var/lib/(dpkg/statoverride|ucf/(hashfile|registry))");

  private final Pattern paths;

  RecordFile(String paths) {
    this.paths = Pattern.compile(paths);
  }

  /** The merged text and the keys of conflicting records. */
  public record Merged(String text, Set<String> conflicts) {}

  /** The record format of the file at a path; null if it is not a record file. */
  public static @Nullable RecordFile of(String path) {
    return Arrays.stream(values())
        .filter(each -> each.paths.matcher(path).matches())
        .findFirst()
        .orElse(null);
  }

  /** Merges record by record; {@code prefersTheirs} decides conflicts. */
  public Merged merge(String common, String ours, String theirs, boolean prefersTheirs) {
    Map<String, String> before = records(common);
    Map<String, String> our = records(ours);
    Map<String, String> their =
        this == RANGES ? SubordinateIds.beside(our, before, records(theirs)) : records(theirs);
    Map<String, String> all = new LinkedHashMap<>(our);
    their.forEach(all::putIfAbsent);
    StringBuilder text = new StringBuilder();
    Set<String> conflicts = new TreeSet<>();
    for (String key : all.keySet()) {
      String merged = merge(before.get(key), our.get(key), their.get(key));
      if (merged != null && merged.isEmpty()) {
        conflicts.add(key);
        merged = prefersTheirs ? their.get(key) : our.get(key);
      }
      text.append(merged == null ? "" : merged);
    }
    return new Merged(text.toString(), conflicts);
  }

  /** Merges one record: null if it is deleted, "" for a conflict. */
  private @Nullable String merge(
      @Nullable String before, @Nullable String our, @Nullable String their) {
    if (Objects.equals(before, their) || Objects.equals(our, their)) {
      return our;
    }
    if (Objects.equals(before, our)) {
      return their;
    }
    return this != LINES && this != PATHS && our != null && their != null
        ? mergeFields(before == null ? added(their) : before, our, their)
        : "";
  }

  /** A merge base for an account that both sides added: keeps ours, with all members. */
  private String added(String their) {
    return this == GROUPS ? their.substring(0, their.lastIndexOf(':') + 1) : their;
  }

  /** Merges fields of an account; lists of members are joined. */
  private String mergeFields(String before, String our, String their) {
    String[] old = before.strip().split(":", -1);
    String[] merged = our.strip().split(":", -1);
    String[] other = their.strip().split(":", -1);
    if (old.length != merged.length || other.length != merged.length) {
      return "";
    }
    for (int i = 0; i < merged.length; i++) {
      if (other[i].equals(old[i]) || other[i].equals(merged[i])) {
        continue;
      }
      if (merged[i].equals(old[i])) {
        merged[i] = other[i];
      } else if (this == GROUPS && i == merged.length - 1) {
        merged[i] = mergeMembers(old[i], merged[i], other[i]);
      } else {
        return "";
      }
    }
    return String.join(":", merged) + "\n";
  }

  private static String mergeMembers(String before, String our, String their) {
    List<String> old = Arrays.asList(before.split(",", -1));
    List<String> members = new ArrayList<>(Arrays.asList(our.split(",", -1)));
    List<String> others = Arrays.asList(their.split(",", -1));
    members.removeIf(member -> old.contains(member) && !others.contains(member));
    others.stream()
        .filter(member -> !old.contains(member) && !members.contains(member))
        .forEach(members::add);
    members.removeIf(String::isEmpty);
    return String.join(",", members);
  }

  /** The records by key, each with its line feeds. */
  private Map<String, String> records(String text) {
    Map<String, String> records = new LinkedHashMap<>();
    for (String line : text.split("\n", -1)) {
      if (!line.isBlank()) {
        // A user can have several ranges.
        records.merge(key(line), line + "\n", (old, next) -> this == RANGES ? old + next : next);
      }
    }
    return records;
  }

  private String key(String line) {
    return switch (this) {
      case ACCOUNTS, GROUPS, RANGES -> line.substring(0, Math.max(0, line.indexOf(':')));
      case PATHS -> line.substring(line.lastIndexOf(' ') + 1);
      default -> line;
    };
  }
}
