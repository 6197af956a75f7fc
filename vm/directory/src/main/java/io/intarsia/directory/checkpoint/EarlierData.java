package io.intarsia.directory.checkpoint;

import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeContents;
import io.intarsia.directory.names.NodeQueries;
import io.intarsia.directory.names.Slots.Slot;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.directory.names.Tree;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Finds what the previous checkpoint has for files whose current data cannot be saved. */
record EarlierData(DirectoryCheckpoint previous) {
  /** Follows a file's name too, since programs replace a file by renaming another over it. */
  List<Slot> of(Names copy, List<Node> nodes) throws IOException {
    List<Slot> slots = new ArrayList<>();
    Map<Long, Node> unknown = new HashMap<>();
    for (Node node : nodes) {
      Node same = previous.names().find(node.id());
      if (same == null) {
        unknown.put(node.id(), node);
      } else {
        add(node, same, slots);
      }
    }
    if (!unknown.isEmpty()) {
      for (NodeQueries.Link link : new NodeQueries(copy).links(unknown.keySet())) {
        Node node = Objects.requireNonNull(unknown.get(link.node()));
        Node replaced = new Tree(previous.names()).find(link.directory(), link.name());
        if (replaced != null && hasSameAccess(node, replaced)) {
          add(node, replaced, slots);
        }
      }
    }
    return slots;
  }

  /** Another account's file of the same name is not an earlier state. */
  private static boolean hasSameAccess(Node a, Node b) {
    return a.user() == b.user() && a.group() == b.group() && a.mode() == b.mode();
  }

  private void add(Node node, Node earlier, List<Slot> slots) throws IOException {
    Slot slot = previous.slot(earlier.id());
    Node.Bytes bytes = earlier.bytes();
    if (slot != null) {
      slots.add(slot.forNode(node.id()));
    } else if (bytes.content() != 0) {
      StoredContent content = new NodeContents(previous.names()).content(bytes.content());
      if (content.version() != 0) {
        slots.add(Slot.inVersion(node.id(), bytes.contentBytes(), content));
      }
    }
  }
}
