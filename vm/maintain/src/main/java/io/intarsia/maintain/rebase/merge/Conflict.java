package io.intarsia.maintain.rebase.merge;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A path that the image and its base changed differently, or whose change a package undid. Each of
 * the three versions is null if the file does not exist in it.
 *
 * @param path absolute, as raw bytes
 * @param records the conflicting keys in a record file; otherwise empty
 * @param resolution null if unresolved
 * @param isKept whether the image's file is still there if the conflict is unresolved
 */
public record Conflict(
    byte[] path,
    @Nullable String common,
    @Nullable String ours,
    @Nullable String theirs,
    Set<String> records,
    @Nullable Resolution resolution,
    boolean isKept) {
  public Conflict {
    records = Set.copyOf(records);
  }

  /** The paths of the unresolved conflicts, for display. */
  public static List<String> openPaths(List<Conflict> conflicts) {
    return conflicts.stream()
        .filter(each -> each.resolution == null)
        .map(each -> new String(each.path, StandardCharsets.UTF_8))
        .toList();
  }

  public enum Resolution {
    /** The image's files stay. */
    OURS,
    /** The new base's files replace them. */
    THEIRS,
    /** A command merges each. */
    COMMAND
  }
}
