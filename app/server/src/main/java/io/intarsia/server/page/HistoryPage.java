package io.intarsia.server.page;

import io.intarsia.library.Library;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.tree.PathState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The history of a path across the versions of an image. */
final class HistoryPage {
  /** A request reads only this many versions, and in each only the path's directories. */
  private static final int PAGE_SIZE = 100;

  private static final int WAIT_MILLIS = 2000;

  private HistoryPage() {}

  static void show(Visit visit) throws IOException {
    // This checks the permission on every request, including one that collects a pending result.
    List<VersionSummary> all = visit.library().versions(visit.part("image"));
    Paginated<VersionSummary> versions = Paginated.of(visit, all.reversed(), PAGE_SIZE);
    ImageHeader image = ImageHeader.of(visit, ImageHeader.FILES);
    FilesHeader head = FilesHeader.unresolved(visit, image, all);
    Lookup lookup = new Lookup(List.copyOf(versions.items()), head.part(), "/" + head.path());
    Map<String, Object> values = new HashMap<>(Map.of("head", head, "versions", versions));
    values.put(
        "rows",
        BackgroundTasks.await(
            visit, List.class, lookup, WAIT_MILLIS, () -> lookup.rows(visit.library())));
    visit.show("History of " + head.title(), "history.jte", values);
  }

  /** Both the versions and the resulting rows are newest first. */
  private record Lookup(List<VersionSummary> versions, String part, String path) {
    List<HistoryRow> rows(Library library) throws IOException {
      List<HistoryRow> rows = new ArrayList<>();
      try (OpenTrees trees = library.openTrees()) {
        for (VersionSummary version : versions.reversed()) {
          PathState state = PathState.of(trees, in(version));
          HistoryRow last = rows.isEmpty() ? null : rows.getLast();
          if (last != null && last.continuesWith(state)) {
            rows.set(rows.size() - 1, new HistoryRow(last.oldest(), version, state, last.before()));
          } else {
            rows.add(new HistoryRow(version, version, state, last == null ? null : last.state()));
          }
        }
      }
      return rows.reversed();
    }

    private PathReference in(VersionSummary version) {
      var image = new ImageReference(version.image(), version.version());
      return new PathReference(image, part.isEmpty() ? null : part, NameBytes.encode(path));
    }
  }
}
