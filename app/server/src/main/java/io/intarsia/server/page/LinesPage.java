package io.intarsia.server.page;

import io.intarsia.library.patch.FilePatch;
import io.intarsia.library.reference.NameBytes;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.tree.OpenTrees;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The line-by-line diff of a text file between two versions. */
final class LinesPage {
  private static final int MAX_LINES = 5000;

  private LinesPage() {}

  static void show(Visit visit) throws IOException {
    VersionPair sides = VersionPair.of(visit);
    String part = visit.query("part");
    String path = "/" + visit.part("path");
    String named = (part == null ? "" : part + ":") + path;
    if (!areFiles(visit, sides, part == null ? "" : part, NameBytes.encode(path))) {
      visit.show(
          named,
          "compare-sides.jte",
          Map.of("sides", sides, "path", path, "part", part == null ? "" : part));
      return;
    }
    List<FilePatch> patches = new ArrayList<>();
    visit
        .library()
        .patch(
            new PathReference(sides.a(), part, NameBytes.encode(path)),
            new PathReference(sides.b(), part, NameBytes.encode(path)),
            patches::add);
    FilePatch patch = patches.isEmpty() ? null : patches.getFirst();
    List<PatchLine> lines =
        patch == null || !patch.text()
            ? List.of()
            : PatchLine.of(new String(patch.patch(), StandardCharsets.UTF_8), MAX_LINES);
    visit.show(
        named,
        "compare-lines.jte",
        Map.of(
            "sides",
            sides,
            "lines",
            lines,
            "isText",
            patch == null || patch.text(),
            "isCut",
            lines.size() == MAX_LINES));
  }

  /** Directories would be compared recursively. */
  private static boolean areFiles(Visit visit, VersionPair sides, String part, byte[] path)
      throws IOException {
    try (OpenTrees trees = visit.library().openTrees()) {
      FoundFile before = new FoundFiles(trees, sides.a()).find(part, path);
      FoundFile after = new FoundFiles(trees, sides.b()).find(part, path);
      return before != null && after != null && before.isFile() && after.isFile();
    }
  }
}
