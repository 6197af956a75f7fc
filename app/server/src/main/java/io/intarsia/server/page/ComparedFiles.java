package io.intarsia.server.page;

import io.intarsia.library.Library;
import io.intarsia.library.compare.Comparison;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.server.page.ComparedFile.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One page of the files that differ between two versions.
 *
 * @param in the current directory, with a trailing slash
 * @param below the number of differing files in each subdirectory, by path
 * @param added the total under the current directory
 * @param onlyTimes how many are omitted because only their timestamps differ
 * @param folders this page's files by directory
 * @param part the pagination
 */
public record ComparedFiles(
    String in,
    Map<String, Integer> below,
    int added,
    int removed,
    int changed,
    int onlyTimes,
    Map<String, List<ComparedFile>> folders,
    Paginated<ComparedFile> part) {
  private static final int FILES = 200;

  /**
   * Builds a page.
   *
   * @param in a directory, or "" for all
   */
  static ComparedFiles of(Visit visit, VersionPair sides, String in) throws IOException {
    Library library = visit.library();
    List<ComparedFile> all = all(library.compare(sides.a(), sides.b()), in);
    List<ComparedFile> shown = all.stream().filter(each -> !each.isTimeOnly()).toList();
    Paginated<ComparedFile> part = Paginated.of(visit, shown, FILES);
    Map<String, List<ComparedFile>> folders = new LinkedHashMap<>();
    try (OpenTrees trees = library.openTrees()) {
      FoundFiles before = new FoundFiles(trees, sides.a());
      FoundFiles after = new FoundFiles(trees, sides.b());
      for (ComparedFile each : part.items()) {
        folders
            .computeIfAbsent(each.folder(), _ -> new ArrayList<>())
            .add(each.with(before.find(each), after.find(each)));
      }
    }
    return new ComparedFiles(
        in,
        below(shown, in),
        count(shown, Kind.ADDED),
        count(shown, Kind.REMOVED),
        count(shown, Kind.CHANGED),
        all.size() - shown.size(),
        folders,
        part);
  }

  private static int count(List<ComparedFile> files, Kind kind) {
    return (int) files.stream().filter(each -> each.kind() == kind).count();
  }

  private static List<ComparedFile> all(Comparison comparison, String in) {
    List<ComparedFile> all = new ArrayList<>();
    comparison.added().forEach(path -> all.add(ComparedFile.of(path, Kind.ADDED, List.of())));
    comparison.removed().forEach(path -> all.add(ComparedFile.of(path, Kind.REMOVED, List.of())));
    comparison
        .modified()
        .forEach(each -> all.add(ComparedFile.of(each.path(), Kind.CHANGED, each.changed())));
    all.removeIf(each -> !each.folder().startsWith(in));
    // a directory's files come before its subdirectories
    all.sort(Comparator.comparing(ComparedFile::folder).thenComparing(ComparedFile::name));
    return all;
  }

  private static Map<String, Integer> below(List<ComparedFile> files, String in) {
    Map<String, Integer> below = new TreeMap<>();
    int from = in.isEmpty() ? 1 : in.length();
    for (ComparedFile each : files) {
      int end = each.folder().indexOf('/', from);
      if (end > 0) {
        below.merge(each.folder().substring(0, end + 1), 1, Integer::sum);
      }
    }
    return below;
  }
}
