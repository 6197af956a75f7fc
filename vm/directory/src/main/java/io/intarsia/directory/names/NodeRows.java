package io.intarsia.directory.names;

import io.intarsia.sqlite.Sql;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The node table with a cache, as the kernel often repeats lookups. Needs the database lock. */
final class NodeRows {
  private static final int MAX_KNOWN = 1024;

  private final Sql sql;
  private final Map<Long, Node> known = new HashMap<>();

  /** Nodes whose size and times the next transaction writes. */
  private final Map<Long, Node> late = new HashMap<>();

  private boolean isChanging;

  NodeRows(Sql sql) {
    this.sql = sql;
  }

  @Nullable Node find(long id) throws IOException {
    Node node = isChanging ? null : late.getOrDefault(id, known.get(id));
    if (node == null) {
      node = sql.first("SELECT * FROM node WHERE id = ?", rows -> NodeRow.read(rows, 1), id);
      if (node != null && !isChanging) {
        remember(node);
      }
    }
    return node;
  }

  /** Takes a row as a transaction has left it. */
  void remember(Node node) {
    if (known.size() == MAX_KNOWN) {
      known.clear();
    }
    known.put(node.id(), node);
  }

  /** Defers writing a node's size and times to the next transaction. */
  void writeLater(Node node) {
    late.put(node.id(), node);
    known.remove(node.id());
  }

  boolean hasLate() {
    return !late.isEmpty();
  }

  /** A transaction that first writes the deferred rows, and leaves the cache unchanged. */
  <T> @Nullable T change(Sql.Work<T> work) throws IOException {
    isChanging = true;
    try {
      T result =
          sql.change(() -> {
            for (Node node : late.values()) {
              written(node.id(), node.size(), node.modified());
            }
            return work.run();
          });
      late.values().forEach(this::remember);
      late.clear();
      return result;
    } finally {
      isChanging = false;
    }
  }

  /** Any row may have changed. */
  void forgetAll() {
    known.clear();
  }

  int written(long id, long size, long modified) throws IOException {
    return sql.update(
        "UPDATE node SET size = ?, modified = ?, changed = ? WHERE id = ?",
        size,
        modified,
        modified,
        id);
  }

  int insert(Node node) throws IOException {
    return sql.update(
        "INSERT INTO node VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, 0, 0, 0)",
        node.id(),
        node.mode(),
        node.user(),
        node.group(),
        node.links(),
        node.size(),
        node.accessed(),
        node.modified(),
        node.changed(),
        node.device(),
        node.above(),
        node.target(),
        node.bytes().written());
  }
}
