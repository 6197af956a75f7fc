package io.intarsia.library.attempt;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an attempt of {@code patch} has changed and seen. All texts come from a guest or a client.
 *
 * @param remaining those of the new version, or else of the default version
 * @param newDefaults the paths of new {@code .dpkg-dist}, {@code .ucf-dist} and {@code .rpmnew}
 *     files
 * @param scriptChanges the paths that packages' scripts have changed, outside their own files
 * @param notes why a list is incomplete
 * @param output of the package manager and {@code --run}
 */
public record PatchEvidence(
    List<ChangedPackage> packages,
    List<KnownAdvisory> fixed,
    List<KnownAdvisory> remaining,
    List<String> newDefaults,
    List<String> scriptChanges,
    List<String> notes,
    EvidenceLog output,
    EvidenceLog testOutput,
    EvidenceLog console) {
  /** The most characters that are kept of each log. */
  public static final int MAX_LOG_CHARS = 2 << 20;

  /// @param from its earlier version; null if it was not installed
  /// @param to its later version; likewise
  public record ChangedPackage(String name, @Nullable String from, @Nullable String to) {}

  /**
   * @param source the package that it concerns
   * @param severity in lower case
   */
  public record KnownAdvisory(String id, String source, String severity, boolean isFixable) {}

  PatchEvidence atMost(int entries, int logChars) {
    List<String> all = new ArrayList<>(notes.subList(0, Math.min(notes.size(), entries)));
    return new PatchEvidence(
        first(packages, entries, "changed packages", all),
        first(fixed, entries, "fixed advisories", all),
        first(remaining, entries, "remaining advisories", all),
        first(newDefaults, entries, "new configuration files", all),
        first(scriptChanges, entries, "changes by scripts", all),
        all,
        output.atMost(logChars),
        testOutput.atMost(logChars),
        console.atMost(logChars));
  }

  private static <T> List<T> first(List<T> items, int limit, String what, List<String> notes) {
    if (items.size() <= limit) {
      return items;
    }
    notes.add("only " + limit + " of the " + items.size() + " " + what + " were kept");
    return items.subList(0, limit);
  }
}
