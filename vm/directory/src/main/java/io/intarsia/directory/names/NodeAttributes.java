package io.intarsia.directory.names;

import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.sqlite.Sql;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** The attributes of nodes. Thread-safe. */
public final class NodeAttributes {
  /** With {@link #put}: the attribute must be new. */
  public static final int CREATE = 1;

  /** With {@link #put}: the attribute must be there. */
  public static final int REPLACE = 2;

  /** The same limit as ext4. */
  private static final int MAX_BYTES = 64 << 10;

  private static final byte[] CAPABILITY =
      "security.capability".getBytes(StandardCharsets.US_ASCII);

  private final Names names;
  private final Sql sql;
  private final PosixAcls lists;

  public NodeAttributes(Names names) {
    this.names = names;
    this.sql = names.sql();
    this.lists = new PosixAcls(sql);
  }

  /** Changes the {@code stat} attributes; null leaves a value unchanged. */
  public void change(
      long node,
      @Nullable Integer permissions,
      @Nullable Integer user,
      @Nullable Integer group,
      @Nullable Long accessed,
      @Nullable Long modified)
      throws IOException {
    names.change(() -> {
      if (permissions != null) {
        lists.follow(node, permissions);
      }
      return sql.update(
          "UPDATE node SET mode = ifnull((mode & 61440) | ?, mode), user = ifnull(?, user),"
              + " user_group = ifnull(?, user_group), accessed = ifnull(?, accessed),"
              + " modified = ifnull(?, modified), changed = ? WHERE id = ?",
          permissions,
          user,
          group,
          accessed,
          modified,
          Names.now(),
          node);
    });
  }

  /**
   * Clears capabilities and, with {@code clearsSetId}, setuid and setgid; true if none of them
   * remain.
   */
  public boolean removePrivileges(long node, boolean clearsSetId) throws IOException {
    Node file = names.node(node);
    int mode = clearsSetId ? file.modeWithoutSetId() : file.mode();
    if (mode != file.mode() || value(node, CAPABILITY) != null) {
      names.change(() -> {
        sql.update("DELETE FROM attribute WHERE node = ? AND name = ?", node, CAPABILITY);
        return sql.update(
            "UPDATE node SET mode = ?, changed = ? WHERE id = ?", mode, Names.now(), node);
      });
    }
    return mode == file.modeWithoutSetId();
  }

  /** The value of an extended attribute, or null. */
  public byte @Nullable [] value(long node, byte[] name) throws IOException {
    return sql.first(
        "SELECT value FROM attribute WHERE node = ? AND name = ?",
        rows -> rows.getBytes(1),
        node,
        name);
  }

  /** The names of all extended attributes, each terminated by NUL. */
  public byte[] list(long node) throws IOException {
    return sql.query(
        "SELECT name FROM attribute WHERE node = ?",
        rows -> {
          ByteArrayOutputStream all = new ByteArrayOutputStream();
          while (rows.next()) {
            all.writeBytes(rows.getBytes(1));
            all.write(0);
          }
          return all.toByteArray();
        },
        node);
  }

  /** Sets an extended attribute; {@code flags} is {@link #CREATE}, {@link #REPLACE} or 0. */
  public void put(long node, byte[] name, byte[] value, int flags) throws IOException {
    boolean exists = value(node, name) != null;
    if (exists && flags == CREATE) {
      throw new ErrnoException(ErrnoException.EEXIST);
    }
    if (!exists && flags == REPLACE) {
      throw new ErrnoException(ErrnoException.ENODATA);
    }
    if (list(node).length + name.length + value.length > MAX_BYTES) {
      throw new ErrnoException(ErrnoException.ENOSPC);
    }
    names.change(() -> {
      if (!lists.set(node, name, value)) {
        sql.update("INSERT OR REPLACE INTO attribute VALUES (?, ?, ?)", node, name, value);
      }
      return changed(node);
    });
  }

  public void remove(long node, byte[] name) throws IOException {
    names.change(() -> {
      if (sql.update("DELETE FROM attribute WHERE node = ? AND name = ?", node, name) == 0) {
        throw new ErrnoException(ErrnoException.ENODATA);
      }
      return changed(node);
    });
  }

  private int changed(long node) throws IOException {
    return sql.update("UPDATE node SET changed = ? WHERE id = ?", Names.now(), node);
  }
}
