package io.intarsia.server.page;

import io.intarsia.command.report.FamilyTree;
import io.intarsia.library.LocalServices;
import io.intarsia.library.history.ProvenanceNode;
import io.intarsia.library.overview.ImageStatus;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The family tree of a version, with the marks of each image. */
public final class ProvenancePage {
  private static final int PAGE_SIZE = 100;

  private ProvenancePage() {}

  /**
   * A version in the tree.
   *
   * @param marks those of its image, if it is the default version
   * @param branches the derived images, each with its versions
   */
  public record Item(
      FamilyTree.Row row, boolean isDefault, List<Mark> marks, List<List<Item>> branches) {}

  static void show(Visit visit) throws IOException {
    LocalServices library = visit.library();
    ImageReference requested = library.version(visit.version()).reference();
    List<FamilyTree.Row> rows =
        library.cached(List.of(FamilyTree.class, requested), () -> rows(library, requested));
    ImageHeader head =
        ImageHeader.of(visit, ImageHeader.FAMILY, Objects.requireNonNull(requested.version()));
    String folded = visit.value("folded");
    for (FamilyTree.Row row : folded.isEmpty() ? List.<FamilyTree.Row>of() : rows) {
      if (row.foldedNodes().stream().anyMatch(each -> name(each).equals(folded))) {
        showFolded(visit, head, row);
        return;
      }
    }
    ImageMarks marks =
        ImageMarks.of(visit, rows.stream().map(row -> row.version().image()).distinct().toList());
    visit.show(
        "Family tree of " + requested,
        "provenance.jte",
        Map.of("head", head, "tree", branch(new ArrayDeque<>(rows), marks)));
  }

  /** The list of what is folded below a row. It is named after one of those versions. */
  public static PageUrl foldedAddress(ImageHeader head, FamilyTree.Row row) {
    return PageUrl.of("provenance", head.image().name(), head.version())
        .with("folded", name(row.foldedNodes().getFirst()));
  }

  private static String name(ProvenanceNode version) {
    return version.image() + "@" + version.version();
  }

  /** A list rather than a tree, because it can have thousands of versions and levels. */
  private static void showFolded(Visit visit, ImageHeader head, FamilyTree.Row row)
      throws IOException {
    Paginated<ProvenanceNode> page = Paginated.of(visit, row.foldedNodes(), PAGE_SIZE);
    ImageMarks marks =
        ImageMarks.of(visit, page.items().stream().map(ProvenanceNode::image).distinct().toList());
    List<Item> items =
        page.items().stream()
            .map(each -> item(new FamilyTree.Row(each, 0, false, List.of(), 0), marks))
            .toList();
    String title =
        row.folded() + (row.version().isVisible() ? " derived from " + name(row.version()) : "");
    visit.show(title, "provenance-folded.jte", Map.of("head", head, "page", page, "items", items));
  }

  private static List<FamilyTree.Row> rows(LocalServices library, ImageReference requested)
      throws IOException {
    Map<String, ImageStatus> images = library.overview().statuses();
    return FamilyTree.folded(library.provenance(requested), name -> defaultOf(images, name));
  }

  private static int defaultOf(Map<String, ImageStatus> images, String name) {
    ImageStatus image = images.get(name);
    return image == null ? 0 : image.image().defaultVersion();
  }

  /** Takes one column of versions from the rows, with all that is indented below them. */
  private static List<Item> branch(Deque<FamilyTree.Row> rows, ImageMarks marks) {
    int depth = rows.getFirst().depth();
    List<Item> items = new ArrayList<>();
    do {
      Item item = item(rows.pop(), marks);
      while (!rows.isEmpty() && rows.getFirst().depth() > depth) {
        item.branches.add(branch(rows, marks));
      }
      items.add(item);
    } while (!rows.isEmpty()
        && rows.getFirst().depth() == depth
        && !rows.getFirst().beginsBranch());
    return items;
  }

  private static Item item(FamilyTree.Row row, ImageMarks marks) {
    ProvenanceNode version = row.version();
    boolean isDefault =
        version.isVisible() && version.version() == defaultOf(marks.statuses(), version.image());
    return new Item(
        row,
        isDefault,
        isDefault
            ? marks.ofImage(version.image())
            : marks.ofNewer(version.image(), version.version()),
        new ArrayList<>());
  }
}
