package io.intarsia.library.edited;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * What edits have done to a path.
 *
 * @param added the {@linkplain LineCounts#checksum checksums} of lines
 * @param removed likewise
 * @param whole whether all of the file, or of each file below the directory, counts as added
 * @param deleted whether an edit has deleted it
 */
public record FileEdit(Set<Integer> added, Set<Integer> removed, boolean whole, boolean deleted) {
  static final FileEdit NONE = new FileEdit(Set.of(), Set.of(), false, false);
  static final FileEdit WHOLE = new FileEdit(Set.of(), Set.of(), true, false);
  static final FileEdit DELETED = new FileEdit(Set.of(), Set.of(), false, true);

  public FileEdit {
    added = Collections.unmodifiableSet(new TreeSet<>(added));
    removed = Collections.unmodifiableSet(new TreeSet<>(removed));
  }

  static FileEdit between(String before, String after) {
    Set<Integer> added = new TreeSet<>();
    Set<Integer> removed = new TreeSet<>();
    LineCounts.gains(before, after)
        .forEach((line, gain) -> (gain > 0 ? added : removed).add(LineCounts.checksum(line)));
    return new FileEdit(added, removed, false, false);
  }

  public boolean isEmpty() {
    return equals(NONE);
  }

  public boolean hasAdded(String line) {
    return whole || added.contains(LineCounts.checksum(line));
  }

  public boolean hasRemoved(String line) {
    return removed.contains(LineCounts.checksum(line));
  }

  /** Whether a line was added and later removed, or the reverse, only the file itself shows. */
  FileEdit and(FileEdit other) {
    boolean isWhole = whole || other.whole;
    return new FileEdit(
        isWhole ? Set.of() : union(added, other.added),
        union(removed, other.removed),
        isWhole,
        deleted || other.deleted);
  }

  int lines() {
    return added.size() + removed.size();
  }

  FileEdit withoutLines() {
    return new FileEdit(Set.of(), Set.of(), whole || lines() > 0, deleted);
  }

  private static Set<Integer> union(Set<Integer> one, Set<Integer> other) {
    Set<Integer> all = new TreeSet<>(one);
    all.addAll(other);
    return all;
  }
}
