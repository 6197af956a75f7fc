package io.intarsia.directory.names;

import java.sql.ResultSet;
import java.sql.SQLException;

final class NodeRow {
  private NodeRow() {}

  /** Reads from column {@code first}, counted from 1. */
  static Node read(ResultSet rows, int first) throws SQLException {
    return new Node(
        rows.getLong(first),
        rows.getInt(first + 1),
        rows.getInt(first + 2),
        rows.getInt(first + 3),
        rows.getLong(first + 4),
        rows.getLong(first + 5),
        rows.getLong(first + 6),
        rows.getLong(first + 7),
        rows.getLong(first + 8),
        rows.getInt(first + 9),
        rows.getLong(first + 10),
        rows.getBytes(first + 11),
        new Node.Bytes(
            rows.getLong(first + 12),
            rows.getInt(first + 13),
            rows.getLong(first + 14),
            rows.getLong(first + 15)));
  }
}
