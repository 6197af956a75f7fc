package io.intarsia.command.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.history.ProvenanceNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FamilyTreeTest {
  /** A name such as {@code web@2}; a star marks the requested version. */
  private static ProvenanceNode node(String name, ProvenanceNode... derived) {
    String[] parts = name.replace("*", "").split("@", -1);
    return new ProvenanceNode(
        parts[0], Integer.parseInt(parts[1]), "", false, name.endsWith("*"), List.of(derived));
  }

  private static String text(List<FamilyTree.Row> rows) {
    return rows.stream()
        .map(row ->
            "%s%s@%d %s"
                .formatted(
                    "  ".repeat(row.depth()),
                    row.version().image(),
                    row.version().version(),
                    row.folded())
                .stripTrailing())
        .collect(Collectors.joining("\n", "", "\n"));
  }

  private static int count(List<FamilyTree.Row> rows) {
    return rows.stream().mapToInt(row -> 1 + row.foldedImages() + row.foldedVersions()).sum();
  }

  @Test
  void showsAncestorsAndDescendantsAndFoldsTheRest() {
    ProvenanceNode old = node("web@1", node("blog@1"), node("shop@1"), node("wiki@1"));
    ProvenanceNode current = node("web@3*", node("shop@2", node("shop@3", node("shop@4"))));
    ProvenanceNode tree =
        node(
            "base@1",
            old,
            node("mail@1", node("mail@2", node("list@1"))),
            node("base@2", node("base@3", node("base@4", node("web@2", current), node("db@1")))));
    Map<String, Integer> defaults = Map.of("base", 4, "web", 3, "shop", 2, "mail", 2);
    assertThat(text(FamilyTree.folded(tree, name -> defaults.getOrDefault(name, 1))))
        .isEqualTo(
            """
            base@1 2 other images and 3 other versions
              web@1
                blog@1
                shop@1
                wiki@1
            base@4 1 other image and 1 other version
              web@3
                shop@2
                shop@3
                shop@4
            """);
  }

  @Test
  void doesNotCountHiddenVersions() {
    ProvenanceNode hidden = node(ProvenanceNode.NOT_VISIBLE + "@0", node("a@1"), node("b@1"));
    assertThat(text(FamilyTree.folded(node("base@1", hidden, node("web@1*")), _ -> 1)))
        .isEqualTo("base@1 2 other images\n  web@1\n");
  }

  @Test
  void aLargeTreeStaysShortAndAccountsForEveryVersion() {
    Random random = new Random(7);
    for (int reach : List.of(1, 3, 5000)) {
      int asked = random.nextInt(reach == 5000 ? 1 : 5000);
      List<List<ProvenanceNode>> children = new ArrayList<>();
      for (int i = 0; i < 5000; i++) {
        children.add(new ArrayList<>());
      }
      for (int i = 4999; i > 0; i--) {
        var node = new ProvenanceNode("image" + i, 1, "", false, i == asked, children.get(i));
        children.get(i - 1 - random.nextInt(Math.min(i, reach))).add(node);
      }
      var root = new ProvenanceNode("image0", 1, "", false, asked == 0, children.getFirst());
      List<FamilyTree.Row> rows = FamilyTree.folded(root, _ -> 1);
      assertThat(count(rows)).isEqualTo(5000);
      // Printing a deep tree would overflow the stack, so only numbers are compared.
      assertThat(rows.stream().filter(row -> row.version().asked()).count()).isOne();
      assertThat(rows.stream().map(FamilyTree.Row::depth))
          .hasSizeLessThan(90)
          .allMatch(depth -> depth < 30);
      assertThat(count(FamilyTree.whole(root))).isEqualTo(5000);
    }
  }
}
