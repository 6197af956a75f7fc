package io.intarsia.directory.names;

import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.sqlite.Sql;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The directory tree, which maps names to nodes. Thread-safe. */
public final class Tree {
  /** With {@link #rename}: fail if the new name exists. */
  public static final int NO_REPLACE = 1;

  /** With {@link #rename}: swap the two entries. */
  public static final int EXCHANGE = 2;

  private static final byte[] DOT = {'.'};
  private static final byte[] DOT_DOT = {'.', '.'};
  private static final int MAX_DEPTH = 1000;
  private static final int MAX_NAME_BYTES = 255;
  private static final int LISTING_BATCH_SIZE = 500;

  private final Names names;
  private final Sql sql;
  private final PosixAcls lists;

  public Tree(Names names) {
    this.names = names;
    this.lists = new PosixAcls(names.sql());
    this.sql = names.sql();
  }

  /** A directory entry; positions increase through a listing. */
  public record Entry(long position, byte[] name, Node node) {}

  /** The node of a name, or null. Any node has the name {@code .} in itself. */
  public @Nullable Node find(long directory, byte[] name) throws IOException {
    if (Arrays.equals(name, DOT)) {
      return names.node(directory);
    }
    if (Arrays.equals(name, DOT_DOT)) {
      return names.node(names.node(directory).parent());
    }
    checkNameLength(name);
    long node =
        sql.number("SELECT node FROM entry WHERE directory = ? AND name = ?", directory, name);
    return node == 0 ? null : names.find(node);
  }

  private static void checkNameLength(byte[] name) throws ErrnoException {
    if (name.length > MAX_NAME_BYTES) {
      throw new ErrnoException(ErrnoException.ENAMETOOLONG);
    }
  }

  private @Nullable Entry entry(long directory, byte[] name) throws IOException {
    checkNameLength(name);
    return sql.first(
        "SELECT entry.id, node.* FROM entry JOIN node ON node.id = entry.node"
            + " WHERE directory = ? AND name = ?",
        rows -> new Entry(rows.getLong(1), name, NodeRow.read(rows, 2)),
        directory,
        name);
  }

  /** The next batch of entries after a position, in ascending order; empty at the end. */
  public List<Entry> list(long directory, long after) throws IOException {
    return sql.list(
        "SELECT entry.id, entry.name, node.* FROM entry JOIN node ON node.id = entry.node"
            + " WHERE directory = ? AND entry.id > ? ORDER BY entry.id LIMIT "
            + LISTING_BATCH_SIZE,
        row -> new Entry(row.getLong(1), row.getBytes(2), NodeRow.read(row, 3)),
        directory,
        after);
  }

  /** A node to create; the umask applies unless the directory has a default ACL. */
  public record NewNode(
      int mode, int mask, int user, int group, int device, byte @Nullable [] target) {}

  public Node create(long directory, byte[] name, NewNode template) throws IOException {
    return Objects.requireNonNull(names.locked(() -> create(parent(directory), name, template)));
  }

  private Node create(Node parent, byte[] name, NewNode template) throws IOException {
    boolean isDirectory = (template.mode() & Node.TYPE) == Node.DIRECTORY;
    boolean inheritsGroup = (parent.mode() & Node.SETGID) != 0;
    PosixAcl inheritedAcl = template.target() == null ? lists.inherited(parent.id()) : null;
    int mode =
        template.mode() & ~(inheritedAcl == null ? template.mask() : 0777 & ~inheritedAcl.mode(0));
    NewNode effective =
        new NewNode(
            mode | (inheritsGroup && isDirectory ? Node.SETGID : 0),
            0,
            template.user(),
            inheritsGroup ? parent.group() : template.group(),
            template.device(),
            template.target());
    long id = names.newId();
    Node node =
        Node.of(id, effective, parent.id(), (mode & Node.TYPE) == Node.FILE ? names.newId() : 0);
    int directories = isDirectory ? 1 : 0;
    names.changeKnown(() -> {
      add(parent.id(), name, id);
      names.nodes().insert(node);
      if (inheritedAcl != null) {
        lists.inherit(id, inheritedAcl, mode, isDirectory);
      }
      touch(parent.id(), directories, node.changed());
      return id;
    });
    names
        .nodes()
        .remember(parent.modified(node.changed(), parent.size(), parent.links() + directories));
    names.nodes().remember(node);
    return node;
  }

  /** Looks up a directory for a new entry, and fails if it was removed. */
  private Node parent(long directory) throws IOException {
    Node parent = names.node(directory);
    if (parent.links() == 0) {
      throw new ErrnoException(ErrnoException.ENOENT);
    }
    return parent;
  }

  private void add(long directory, byte[] name, long node) throws IOException {
    checkNameLength(name);
    String insert = "INSERT OR IGNORE INTO entry (directory, name, node) VALUES (?, ?, ?)";
    if (sql.update(insert, directory, name, node) == 0) {
      throw new ErrnoException(ErrnoException.EEXIST);
    }
  }

  /** Updates a directory's times and link count after its entries changed. */
  private void touch(long directory, int directories) throws IOException {
    touch(directory, directories, Names.now());
  }

  private void touch(long directory, int directories, long now) throws IOException {
    sql.update(
        "UPDATE node SET modified = ?, changed = ?, links = links + ? WHERE id = ?",
        now,
        now,
        directories,
        directory);
  }

  /** Creates a hard link. */
  public Node link(long node, long directory, byte[] name) throws IOException {
    names.change(() -> {
      parent(directory);
      if (names.node(node).links() == 0) {
        throw new ErrnoException(ErrnoException.ENOENT);
      }
      add(directory, name, node);
      touch(directory, 0);
      links(node, 1);
      return node;
    });
    return names.node(node);
  }

  private void links(long node, int more) throws IOException {
    sql.update(
        "UPDATE node SET links = links + ?, changed = ? WHERE id = ?", more, Names.now(), node);
  }

  /**
   * Unlinks a name and returns the node's old state; it remains until {@link NodeContents#forget}.
   */
  public Node remove(long directory, byte[] name) throws IOException {
    Node removed =
        names.change(() -> {
          Entry entry = required(directory, name);
          removeNode(entry.node());
          sql.update("DELETE FROM entry WHERE id = ?", entry.position());
          touch(directory, entry.node().isDirectory() ? -1 : 0);
          return entry.node();
        });
    return Objects.requireNonNull(removed);
  }

  private Entry required(long directory, byte[] name) throws IOException {
    Entry entry = entry(directory, name);
    if (entry == null) {
      throw new ErrnoException(ErrnoException.ENOENT);
    }
    return entry;
  }

  private void removeNode(Node node) throws IOException {
    if (node.isDirectory()) {
      if (sql.number("SELECT id FROM entry WHERE directory = ? LIMIT 1", node.id()) != 0) {
        throw new ErrnoException(ErrnoException.ENOTEMPTY);
      }
      links(node.id(), (int) -node.links());
    } else {
      links(node.id(), -1);
    }
  }

  /**
   * Renames an entry and returns the replaced node, if any. The kernel has ruled out cycles.
   *
   * @param flags {@link #NO_REPLACE}, {@link #EXCHANGE} or 0
   */
  public @Nullable Node rename(long from, byte[] name, long to, byte[] newName, int flags)
      throws IOException {
    return names.change(() -> {
      parent(to);
      Entry moved = required(from, name);
      Entry replaced = entry(to, newName);
      if (flags == EXCHANGE) {
        Entry other = required(to, newName);
        repoint(moved.position(), other.node(), to, from);
        repoint(other.position(), moved.node(), from, to);
        return null;
      }
      if (replaced != null) {
        if (flags == NO_REPLACE) {
          throw new ErrnoException(ErrnoException.EEXIST);
        }
        if (replaced.node().id() == moved.node().id()) {
          return null; // two names of one file: POSIX wants both to stay
        }
        removeNode(replaced.node());
        sql.update("DELETE FROM entry WHERE id = ?", replaced.position());
        touch(to, replaced.node().isDirectory() ? -1 : 0);
      }
      sql.update(
          "UPDATE entry SET directory = ?, name = ? WHERE id = ?", to, newName, moved.position());
      updateAfterMove(moved.node(), from, to);
      return replaced == null ? null : replaced.node();
    });
  }

  /** Points an entry at a node that comes from another directory. */
  private void repoint(long entry, Node node, long from, long to) throws IOException {
    sql.update("UPDATE entry SET node = ? WHERE id = ?", node.id(), entry);
    updateAfterMove(node, from, to);
  }

  private void updateAfterMove(Node node, long from, long to) throws IOException {
    int directories = node.isDirectory() ? 1 : 0;
    touch(from, -directories);
    touch(to, directories);
    sql.update("UPDATE node SET changed = ?, above = ? WHERE id = ?", Names.now(), to, node.id());
  }

  /** The path of a node below the root, for messages. */
  public String path(long node) throws IOException {
    StringBuilder path = new StringBuilder();
    long at = node;
    for (int depth = 0; at != Names.TOP && depth < MAX_DEPTH; depth++) {
      at =
          sql.query(
              "SELECT directory, name FROM entry WHERE node = ?",
              rows -> {
                if (!rows.next()) {
                  return Names.TOP;
                }
                path.insert(0, "/" + new String(rows.getBytes(2), StandardCharsets.UTF_8));
                return rows.getLong(1);
              },
              at);
    }
    return path.toString();
  }
}
