package io.intarsia.server.page;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.compare.EntryDifference;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.tree.PathState;
import io.intarsia.library.tree.PathState.Absent;
import io.intarsia.library.tree.PathState.Present;
import io.intarsia.library.tree.PathState.Unknown;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive versions that have the same thing at a path.
 *
 * @param before the state in the version before the oldest; null if it is not on this page
 */
public record HistoryRow(
    VersionSummary oldest, VersionSummary newest, PathState state, @Nullable PathState before) {

  /** Names a change only if the versions on both sides of it were examined. */
  public String label() {
    PathState previous = before != null && isOnSameDevice(before) ? before : null;
    return switch (state) {
      case Unknown _ -> "not examined";
      case Absent _ -> previous instanceof Present ? "deleted" : "absent";
      case Present _ when previous instanceof Absent -> "added";
      case Present now ->
          previous instanceof Present old && isComparable(old) && isComparable(now)
              ? "changed"
              : "present";
    };
  }

  public @Nullable FileRow file() {
    return state instanceof Present present ? FileRow.of(present.entry()) : null;
  }

  /** Why these versions were not examined; otherwise "". */
  public String reason() {
    return state instanceof Unknown unknown ? unknown.reason() : "";
  }

  /** Whether the next version, which has this state, belongs to this row. */
  boolean continuesWith(PathState next) {
    if (!(state instanceof Present old && next instanceof Present now)) {
      return state.equals(next);
    }
    DirectoryEntry a = old.entry().stored();
    DirectoryEntry b = now.entry().stored();
    return isComparable(old)
        && isOnSameDevice(next)
        && EntryDifference.equalsIgnoringTimes(a, b)
        && Objects.equals(a.directory(), b.directory());
  }

  private boolean isOnSameDevice(PathState other) {
    return Objects.equals(state.device(), other.device());
  }

  private static boolean isComparable(Present present) {
    DirectoryEntry entry = present.entry().stored();
    return entry.type() != FileType.FILE || entry.content().kind() != ContentId.Kind.UNKNOWN;
  }
}
