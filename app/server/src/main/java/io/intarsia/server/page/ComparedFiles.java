package io.intarsia.server.page;

import io.intarsia.library.LocalServices;
import io.intarsia.library.compare.FileDifference;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.server.page.ComparedFile.Kind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * One page of the files that differ between two versions.
 *
 * @param in the current directory, with a trailing slash
 * @param below the number of differing files in each of the first subdirectories, by path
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
  private static final int MAX_SUBDIRECTORIES = 1000;

  /**
   * Builds a page.
   *
   * @param in a directory, or "" for all
   */
  static ComparedFiles of(Visit visit, VersionPair sides, String in) throws IOException {
    LocalServices library = visit.library();
    Tally tally = new Tally(in, visit.number("from"));
    library
        .inspection()
        .differences(
            sides.a(), sides.b(), List.of(EnumSet.allOf(FileDifference.Kind.class)), tally);
    // a directory's files come before its subdirectories
    tally.page.sort(Comparator.comparing(ComparedFile::folder).thenComparing(ComparedFile::name));
    int from = Math.min(tally.from, Math.max(0, tally.total - 1));
    Paginated<ComparedFile> part = Paginated.of(visit, tally.page, from, tally.total, FILES);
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
        tally.below,
        tally.count(Kind.ADDED),
        tally.count(Kind.REMOVED),
        tally.count(Kind.CHANGED),
        tally.onlyTimes,
        folders,
        part);
  }

  /** Counts the differences in a directory, and keeps one page of them. */
  private static final class Tally implements FileDifference.Visitor {
    private final String in;
    private final int from;
    private final List<ComparedFile> page = new ArrayList<>();
    private final Map<String, Integer> below = new TreeMap<>();
    private final Map<Kind, Integer> counts = new EnumMap<>(Kind.class);
    private int total;
    private int onlyTimes;

    Tally(String in, int from) {
      this.in = in;
      this.from = from;
    }

    int count(Kind kind) {
      return counts.getOrDefault(kind, 0);
    }

    @Override
    public void found(FileDifference difference) {
      ComparedFile file = ComparedFile.of(difference);
      if (!file.folder().startsWith(in)) {
        return;
      }
      if (difference.isTimeOnly()) {
        onlyTimes++;
        return;
      }
      counts.merge(file.kind(), 1, Integer::sum);
      if (total++ <= from) {
        page.clear(); // a page past the end shows the last file
      }
      if (page.size() < FILES) {
        page.add(file);
      }
      String folder =
          file.folder().substring(0, file.folder().indexOf('/', Math.max(1, in.length())) + 1);
      if (!folder.isEmpty() && (below.size() < MAX_SUBDIRECTORIES || below.containsKey(folder))) {
        below.merge(folder, 1, Integer::sum);
      }
    }
  }
}
