package io.intarsia.formats.filesystem.reiserfs;

import io.intarsia.bytes.RecentlyUsed;
import java.io.IOException;

/**
 * The tree that holds all items. Each node's keys must lie within its parent's bounds, so no search
 * visits a block twice, even in a damaged tree.
 */
final class Tree {
  private static final int CACHE_BYTES = 16 << 20;
  private static final Key LOWEST = Key.first(0);
  private static final Key HIGHEST = Key.last(-1);

  private final Volume volume;
  private final RecentlyUsed<Long, Node> nodes = new RecentlyUsed<>(CACHE_BYTES, Node::memoryBytes);

  @FunctionalInterface
  interface Visitor {
    void item(Item item) throws IOException;

    /** A block of the tree that the search passes. */
    default void node(long block) throws IOException {}
  }

  Tree(Volume volume) {
    this.volume = volume;
  }

  Volume volume() {
    return volume;
  }

  void visitAll(Visitor visitor) throws IOException {
    visit(LOWEST, HIGHEST, visitor);
  }

  /** The items of an object that follow its stat data. */
  void visitContent(long object, Visitor visitor) throws IOException {
    visit(new Key(object, 1, Key.Type.STAT_DATA), Key.last(object), visitor);
  }

  /** The items from one key to another, both included. */
  void visit(Key from, Key to, Visitor visitor) throws IOException {
    long root = volume.superblock().rootBlock();
    new Search(from, to, visitor).descend(root, node(root).level(), LOWEST, HIGHEST);
  }

  private Node node(long block) throws IOException {
    return nodes.get(block, () -> Node.read(volume, block));
  }

  private final class Search {
    private final Key from;
    private final Key to;
    private final Visitor visitor;

    Search(Key from, Key to, Visitor visitor) {
      this.from = from;
      this.to = to;
      this.visitor = visitor;
    }

    void descend(long block, int level, Key lowest, Key above) throws IOException {
      Node node = node(block);
      int count = node.count();
      if (node.level() != level
          || node.key(0).compareTo(lowest) < 0
          || node.key(count - 1).compareTo(above) >= 0) {
        throw volume.malformed("block " + block + " is inconsistent with its parent node");
      }
      visitor.node(block);
      int first = node.find(from);
      if (level == Node.LEAF_LEVEL) {
        for (int i = first; i < count && node.key(i).compareTo(to) <= 0; i++) {
          visitor.item(node.item(i));
        }
        return;
      }
      for (int i = first, last = node.find(to); i <= last; i++) {
        Key left = i == 0 ? lowest : node.key(i - 1);
        descend(node.child(i), level - 1, left, i == count ? above : node.key(i));
      }
    }
  }
}
