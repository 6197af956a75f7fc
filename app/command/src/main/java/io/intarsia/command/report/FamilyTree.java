package io.intarsia.command.report;

import io.intarsia.command.terminal.Counts;
import io.intarsia.library.history.ProvenanceNode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Lays out a provenance tree in rows. An image's versions share a column, and derived images are
 * indented. The tree can be thousands of levels deep, so nothing here recurses.
 */
public final class FamilyTree {
  /** How many ancestors, and how many levels of descendants, a folded tree has. */
  private static final int MAX_GENERATIONS = 10;

  private static final int MAX_DESCENDANTS = 30;

  /** Parents come before their children. */
  private final List<Node> nodes = new ArrayList<>();

  private final Map<String, Integer> newest = new HashMap<>();
  private final ToIntFunction<String> defaultVersion;

  /**
   * A version, with what is folded below it.
   *
   * @param foldedImages the number of default versions among the folded ones
   */
  public record Row(
      ProvenanceNode version,
      int depth,
      boolean beginsBranch,
      List<ProvenanceNode> foldedNodes,
      int foldedImages) {

    /** The number of folded versions that are not defaults. */
    public int foldedVersions() {
      return foldedNodes.size() - foldedImages;
    }

    /** Such as {@code 3 other images and 12 other versions}; empty if nothing is folded. */
    public String folded() {
      String images = Counts.text(foldedImages, "other image", "other images");
      String versions = Counts.text(foldedVersions(), "other version", "other versions");
      if (foldedImages == 0) {
        return foldedVersions() == 0 ? "" : versions;
      }
      return foldedVersions() == 0 ? images : images + " and " + versions;
    }
  }

  private static final class Node {
    final ProvenanceNode version;
    final @Nullable Node parent;

    /** The nearest ancestor in another image. */
    final @Nullable Node base;

    /** The number of images between this version and the requested image; -1 outside its family. */
    int generation = -1;

    boolean isShown;

    /** This node if it is shown, or else its nearest ancestor that is. */
    Node anchor = this;

    final List<Node> shownBelow = new ArrayList<>();
    final List<Node> folded = new ArrayList<>();

    Node(ProvenanceNode version, @Nullable Node parent) {
      this.version = version;
      this.parent = parent;
      this.base = parent != null && parent.isOf(version.image()) ? parent.base : parent;
    }

    boolean isOf(String image) {
      return version.image().equals(image);
    }
  }

  private FamilyTree(ProvenanceNode root, ToIntFunction<String> defaultVersion) {
    this.defaultVersion = defaultVersion;
    nodes.add(new Node(root, null));
    for (int i = 0; i < nodes.size(); i++) {
      Node node = nodes.get(i);
      node.version.derived().forEach(child -> nodes.add(new Node(child, node)));
      if (!node.version.removed()) {
        newest.merge(node.version.image(), node.version.version(), Math::max);
      }
    }
  }

  /** Every version. */
  public static List<Row> whole(ProvenanceNode root) {
    FamilyTree tree = new FamilyTree(root, _ -> 0);
    tree.nodes.forEach(node -> node.isShown = true);
    return tree.rows();
  }

  /**
   * The requested version and the current versions of its image, its ancestors and its nearest
   * descendants, each with the versions that it is derived from.
   *
   * @param defaultVersion of an image, by name; 0 if it has none
   */
  public static List<Row> folded(ProvenanceNode root, ToIntFunction<String> defaultVersion) {
    FamilyTree tree = new FamilyTree(root, defaultVersion);
    tree.select(tree.nodes.stream().filter(node -> node.version.asked()).findAny().orElseThrow());
    return tree.rows();
  }

  private void select(Node asked) {
    nodes.getFirst().isShown = true;
    show(asked);
    List<String> line =
        nodes.stream().filter(node -> node.isShown).map(node -> node.version.image()).toList();
    for (Node node : nodes) {
      if (node.isOf(asked.version.image())) {
        node.generation = 0;
      } else if (node.base != null && node.base.generation >= 0) {
        node.generation = node.base.generation + 1;
      }
      if (!node.isShown && isCurrent(node) && line.contains(node.version.image())) {
        show(node);
      }
    }
    nodes.stream()
        .filter(
            node -> node.generation > 0 && node.generation <= MAX_GENERATIONS && isCurrent(node))
        .sorted(Comparator.comparingInt(node -> node.generation))
        .limit(MAX_DESCENDANTS)
        .forEach(FamilyTree::show);
  }

  private static void show(Node version) {
    Node node = version;
    for (int i = 0; node != null && i <= MAX_GENERATIONS; i++, node = node.base) {
      node.isShown = true;
    }
  }

  private boolean isDefault(Node node) {
    return node.version.isVisible()
        && !node.version.removed()
        && node.version.version() == defaultVersion.applyAsInt(node.version.image());
  }

  /** Whether it is the default version, or the newest of those that were held back since. */
  private boolean isCurrent(Node node) {
    ProvenanceNode version = node.version;
    return isDefault(node)
        || (version.isVisible()
            && version.version() > defaultVersion.applyAsInt(version.image())
            && version.version() == newest.getOrDefault(version.image(), 0));
  }

  private List<Row> rows() {
    attach();
    // A line for one folded version would save nothing.
    nodes.stream()
        .filter(node -> node.folded.size() == 1)
        .forEach(node -> node.folded.getFirst().isShown = true);
    attach();
    List<Row> rows = new ArrayList<>();
    record Next(Node node, int depth, boolean beginsBranch) {}
    Deque<Next> stack = new ArrayDeque<>(List.of(new Next(nodes.getFirst(), 0, false)));
    while (!stack.isEmpty()) {
      Next next = stack.pop();
      Node node = next.node;
      int images = (int) node.folded.stream().filter(this::isDefault).count();
      rows.add(
          new Row(
              node.version,
              next.depth,
              next.beginsBranch,
              node.folded.stream().map(each -> each.version).toList(),
              images));
      Node successor =
          node.shownBelow.stream()
              .filter(each -> each.isOf(node.version.image()))
              .findFirst()
              .orElse(null);
      if (successor != null) {
        stack.push(new Next(successor, next.depth, false));
      }
      for (Node branch : node.shownBelow.reversed()) {
        if (!branch.equals(successor)) {
          stack.push(new Next(branch, next.depth + 1, true));
        }
      }
    }
    return rows;
  }

  /** Lists each version below its nearest ancestor that is shown. Hidden ones are not counted. */
  private void attach() {
    for (Node node : nodes) {
      node.shownBelow.clear();
      node.folded.clear();
      if (node.parent != null) {
        Node above = node.parent.anchor;
        node.anchor = node.isShown ? node : above;
        if (node.isShown) {
          above.shownBelow.add(node);
        } else if (node.version.isVisible()) {
          above.folded.add(node);
        }
      }
    }
  }
}
