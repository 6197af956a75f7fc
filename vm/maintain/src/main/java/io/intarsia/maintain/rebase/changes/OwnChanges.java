package io.intarsia.maintain.rebase.changes;

import io.intarsia.library.edited.FileEdit;
import io.intarsia.library.edited.LineCounts;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether a result undoes what the image's owners have done to a file. The package database
 * and the recorded edits show what is theirs, and in doubt a line is.
 */
final class OwnChanges {
  private final Changes changes;
  private final Side ours;
  private final Map<String, @Nullable String> originals = new HashMap<>();

  OwnChanges(Changes changes) {
    this.changes = changes;
    this.ours = changes.ours();
  }

  /** Adds the text of a configuration file in the new version of its package. */
  void addOriginal(String path, @Nullable String text) {
    originals.put(path, text);
  }

  /**
   * For a configuration file that differed from its package's, and has changed.
   *
   * @param now null unless it is a small text file
   */
  boolean isConfigurationUndone(String path, @Nullable String now) throws IOException {
    String text = ours.text(path);
    if (text == null || now == null) {
      boolean isOfBase =
          ours.hasSameContent(changes.common(), path)
              && !ours.hasSameContent(changes.theirs(), path);
      return !isOfBase && !(now == null && Places.isDerived(ours, path));
    }
    String original = original(path);
    Map<String, Integer> gains = LineCounts.gains(original == null ? "" : original, text);
    // A line that only a later default has was not removed by anybody.
    boolean isExact = original != null && ours.shipped().hasShippedText(path, original);
    FileEdit edit = isExact ? null : ours.edit(path);
    return undoes(
        path,
        text,
        now,
        line -> gains.getOrDefault(line, 0) > 0,
        line ->
            edit == null
                ? gains.getOrDefault(line, 0) < 0
                : edit.hasRemoved(line) || Lines.isCommentIn(text, line));
  }

  private @Nullable String original(String path) throws IOException {
    for (Side side : List.of(changes.common(), changes.theirs())) {
      if (side.shipped().isConfiguration(path)
          && side.at(path) != null
          && !side.isEditedConfiguration(path)) {
        return side.text(path);
      }
    }
    String text = originals.get(path);
    return text == null ? ours.shipped().original(path) : text;
  }

  /** Whether the result, whose file differs from the image's, lacks a recorded edit. */
  boolean isEditUndone(String path, Side result) throws IOException {
    FileEdit edit = ours.edit(path);
    if (ours.at(path) == null) {
      return edit.deleted();
    }
    String text = ours.text(path);
    String now = result.text(path);
    return (text == null || now == null)
        ? !edit.isEmpty()
        : undoes(path, text, now, edit::hasAdded, edit::hasRemoved);
  }

  /** Whether the result has lost or overridden an added line, or regained a removed one. */
  private boolean undoes(
      String path,
      String text,
      String now,
      Predicate<String> wasAdded,
      Predicate<String> wasRemoved)
      throws IOException {
    String common = changes.common().text(path);
    String theirs = changes.theirs().text(path);
    Map<String, Integer> ofBase =
        common == null || theirs == null ? Map.of() : LineCounts.gains(common, theirs);
    Map<String, Integer> lines = LineCounts.of(text);
    return LineCounts.gains(text, now).entrySet().stream()
        .filter(gain -> gain.getValue() * (long) ofBase.getOrDefault(gain.getKey(), 0) <= 0)
        .anyMatch(gain ->
            gain.getValue() < 0
                ? wasAdded.test(gain.getKey())
                : wasRemoved.test(gain.getKey()) || overrides(gain.getKey(), lines, wasAdded));
  }

  /** A name that occurs several times is a list, or belongs to several sections. */
  private static boolean overrides(
      String line, Map<String, Integer> lines, Predicate<String> wasAdded) {
    String name = line.split("[\\s=]", 2)[0];
    List<String> same = lines.keySet().stream().filter(each -> Lines.sets(each, name)).toList();
    return same.size() == 1
        && !same.contains(line)
        && Lines.isSetting(same.getFirst())
        && wasAdded.test(same.getFirst());
  }
}
