package io.intarsia.library.edited;

import io.intarsia.library.record.RecordField;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The files that were edited in a version and those that it was made from. Paths are absolute, with
 * one character per byte. See docs/internals/formats/record.md.
 *
 * @param withoutCapabilities the files whose capabilities an edit has removed
 */
public record EditedFiles(Map<String, FileEdit> paths, Set<String> withoutCapabilities) {
  public static final EditedFiles NONE = new EditedFiles(Map.of(), Set.of());

  static final RecordField<EditedFiles> FIELD =
      new RecordField<>("edited", EditedFiles.class, false);

  private static final int MAX_BYTES = 64 << 10;
  private static final int MAX_CAPABILITY_BYTES = 8 << 10;
  private static final int BYTES_PER_PATH = 60;
  private static final int BYTES_PER_LINE = 9;
  private static final int MAX_LINES = 200;
  private static final int MAX_DEPTH = 5;

  public EditedFiles {
    paths = Collections.unmodifiableMap(new TreeMap<>(Map.copyOf(paths)));
    withoutCapabilities = Collections.unmodifiableSet(new TreeSet<>(withoutCapabilities));
  }

  /** The edits of a file, including those that are recorded for a directory above it. */
  public FileEdit of(String path) {
    FileEdit edit = paths.getOrDefault(path, FileEdit.NONE);
    for (int end = path.indexOf('/'); end >= 0; end = path.indexOf('/', end + 1)) {
      if (paths.getOrDefault(path.substring(0, end), FileEdit.NONE).whole()) {
        return edit.and(FileEdit.WHOLE);
      }
    }
    return edit;
  }

  /** The edits of both. If they are too large, more counts as edited, and never less. */
  public EditedFiles and(EditedFiles other) {
    Map<String, FileEdit> all = new TreeMap<>(paths);
    other.paths.forEach((path, edit) -> all.merge(path, edit, FileEdit::and));
    all.replaceAll((_, edit) -> edit.lines() > MAX_LINES ? edit.withoutLines() : edit);
    List<Predicate<String>> leastImportantFirst =
        List.of(path -> !(path + "/").startsWith("/etc/"), _ -> true);
    for (Predicate<String> isChosen : leastImportantFirst) {
      for (int depth = MAX_DEPTH; depth > 0 && isTooLarge(all); depth--) {
        shorten(all, isChosen, depth);
      }
    }
    if (isTooLarge(all)) {
      shorten(all, _ -> true, 0);
    }
    Set<String> capabilities = new TreeSet<>();
    long bytes = 0;
    for (Set<String> each : List.of(withoutCapabilities, other.withoutCapabilities)) {
      for (String path : each) {
        bytes += capabilities.contains(path) ? 0 : path.length();
        if (bytes <= MAX_CAPABILITY_BYTES) {
          capabilities.add(path);
        }
      }
    }
    return new EditedFiles(all, capabilities);
  }

  private static boolean isTooLarge(Map<String, FileEdit> paths) {
    return paths.entrySet().stream()
            .mapToLong(each ->
                each.getKey().length()
                    + BYTES_PER_PATH
                    + (long) BYTES_PER_LINE * each.getValue().lines())
            .sum()
        > MAX_BYTES;
  }

  /** Drops the lines of the chosen paths, and replaces those below a depth with their directory. */
  private static void shorten(Map<String, FileEdit> paths, Predicate<String> isChosen, int depth) {
    for (String path : paths.keySet().stream().filter(isChosen).toList()) {
      List<String> names = List.of(path.split("/", -1));
      if (names.size() > depth + 1) {
        paths.remove(path);
        paths.put(String.join("/", names.subList(0, depth + 1)), FileEdit.WHOLE);
      } else {
        paths.computeIfPresent(path, (_, edit) -> edit.withoutLines());
      }
    }
  }
}
