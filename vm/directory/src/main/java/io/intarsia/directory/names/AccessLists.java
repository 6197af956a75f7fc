package io.intarsia.directory.names;

import io.intarsia.sqlite.Sql;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Keeps access lists and modes in step. Called inside transactions. */
record AccessLists(Sql sql) {
  private static final byte[] ACCESS = AccessList.ACCESS.getBytes(StandardCharsets.US_ASCII);
  private static final byte[] DEFAULT = AccessList.DEFAULT.getBytes(StandardCharsets.US_ASCII);

  /** A directory's default ACL, or null. */
  @Nullable AccessList inherited(long directory) throws IOException {
    return list(directory, DEFAULT);
  }

  private @Nullable AccessList list(long node, byte[] name) throws IOException {
    return AccessList.of(
        sql.first(
            "SELECT value FROM attribute WHERE node = ? AND name = ?",
            rows -> rows.getBytes(1),
            node,
            name));
  }

  /** Gives a new node the list of its directory. */
  void inherit(long node, AccessList given, int mode, boolean isDirectory) throws IOException {
    keep(node, given.with(mode));
    if (isDirectory) {
      put(node, DEFAULT, given);
    }
  }

  /** Updates a node's ACL from a new mode. */
  void follow(long node, int mode) throws IOException {
    AccessList list = list(node, ACCESS);
    if (list != null) {
      put(node, ACCESS, list.with(mode));
    }
  }

  /** Updates the mode from a new ACL; returns false if the attribute is not an ACL. */
  boolean set(long node, byte[] name, byte[] value) throws IOException {
    AccessList list = Arrays.equals(name, ACCESS) ? AccessList.of(value) : null;
    if (list == null) {
      return false;
    }
    sql.update("UPDATE node SET mode = (mode & ~511) | ? WHERE id = ?", list.mode(0), node);
    keep(node, list);
    return true;
  }

  private void keep(long node, AccessList list) throws IOException {
    if (list.isMinimal()) {
      sql.update("DELETE FROM attribute WHERE node = ? AND name = ?", node, ACCESS);
    } else {
      put(node, ACCESS, list);
    }
  }

  private void put(long node, byte[] name, AccessList list) throws IOException {
    sql.update("INSERT OR REPLACE INTO attribute VALUES (?, ?, ?)", node, name, list.value());
  }
}
