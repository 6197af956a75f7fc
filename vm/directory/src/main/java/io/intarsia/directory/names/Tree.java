package io.intarsia.directory.names;

import io.intarsia.fuse.node.Refusal;
import io.intarsia.sqlite.Sql;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The directories: what has which name. Thread-safe. */
public final class Tree {
  /** With {@link #rename}: an entry of the new name is an error. */
  public static final int KEEP_TARGET = 1;

  /** With {@link #rename}: both entries change their places. */
  public static final int EXCHANGE = 2;

  private static final byte[] ITSELF = {'.'};
  private static final byte[] ABOVE = {'.', '.'};
  private static final int MAX_DEPTH = 1000;
  private static final int MAX_NAME_BYTES = 255;
  private static final int LISTING_BATCH_SIZE = 500;

  private final Names names;
  private final Sql sql;
  private final AccessLists lists;

  public Tree(Names names) {
    this.names = names;
    this.lists = new AccessLists(names.sql());
    this.sql = names.sql();
  }

  /** A directory entry; positions increase through a listing. */
  public record Entry(long position, byte[] name, Node node) {}

  /** The node of a name, or null. Any node has the name {@code .} in itself. */
  public @Nullable Node find(long directory, byte[] name) throws IOException {
    if (Arrays.equals(name, ITSELF)) {
      return names.node(directory);
    }
    if (Arrays.equals(name, ABOVE)) {
      return names.node(names.node(directory).above());
    }
    requireShort(name);
    long node =
        sql.number("SELECT node FROM entry WHERE directory = ? AND name = ?", directory, name);
    return node == 0 ? null : names.find(node);
  }

  private static void requireShort(byte[] name) throws Refusal {
    if (name.length > MAX_NAME_BYTES) {
      throw new Refusal(Refusal.ENAMETOOLONG);
    }
  }

  private @Nullable Entry entry(long directory, byte[] name) throws IOException {
    requireShort(name);
    return sql.first(
        "SELECT entry.id, node.* FROM entry JOIN node ON node.id = entry.node"
            + " WHERE directory = ? AND name = ?",
        rows -> new Entry(rows.getLong(1), name, NodeRow.read(rows, 2)),
        directory,
        name);
  }

  /** Some entries behind a position, in ascending order; none at the end. */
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

  public Node create(long directory, byte[] name, NewNode made) throws IOException {
    return Objects.requireNonNull(names.locked(() -> create(parent(directory), name, made)));
  }

  private Node create(Node parent, byte[] name, NewNode made) throws IOException {
    boolean isDirectory = (made.mode() & Node.TYPE) == Node.DIRECTORY;
    boolean inheritsGroup = (parent.mode() & Node.SET_GROUP) != 0;
    AccessList given = made.target() == null ? lists.inherited(parent.id()) : null;
    int mode = made.mode() & ~(given == null ? made.mask() : 0777 & ~given.mode(0));
    NewNode settled =
        new NewNode(
            mode | (inheritsGroup && isDirectory ? Node.SET_GROUP : 0),
            0,
            made.user(),
            inheritsGroup ? parent.group() : made.group(),
            made.device(),
            made.target());
    long id = names.newId();
    Node node =
        Node.of(id, settled, parent.id(), (mode & Node.TYPE) == Node.FILE ? names.newId() : 0);
    int directories = isDirectory ? 1 : 0;
    names.changeKnown(() -> {
      add(parent.id(), name, id);
      names.nodes().insert(node);
      if (given != null) {
        lists.inherit(id, given, mode, isDirectory);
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

  /** A directory that can take entries: one that was removed cannot. */
  private Node parent(long directory) throws IOException {
    Node parent = names.node(directory);
    if (parent.links() == 0) {
      throw new Refusal(Refusal.ENOENT);
    }
    return parent;
  }

  private void add(long directory, byte[] name, long node) throws IOException {
    requireShort(name);
    String insert = "INSERT OR IGNORE INTO entry (directory, name, node) VALUES (?, ?, ?)";
    if (sql.update(insert, directory, name, node) == 0) {
      throw new Refusal(Refusal.EEXIST);
    }
  }

  /** Says that the entries of a directory changed. */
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
        throw new Refusal(Refusal.ENOENT);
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

  /** Unlinks a name and returns the node's old state; it remains until {@link Contents#forget}. */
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
      throw new Refusal(Refusal.ENOENT);
    }
    return entry;
  }

  private void removeNode(Node node) throws IOException {
    if (node.isDirectory()) {
      if (sql.number("SELECT id FROM entry WHERE directory = ? LIMIT 1", node.id()) != 0) {
        throw new Refusal(Refusal.ENOTEMPTY);
      }
      links(node.id(), (int) -node.links());
    } else {
      links(node.id(), -1);
    }
  }

  /**
   * Renames an entry and returns the replaced node, if any. The kernel has ruled out cycles.
   *
   * @param how {@link #KEEP_TARGET}, {@link #EXCHANGE} or 0
   */
  public @Nullable Node rename(long from, byte[] name, long to, byte[] newName, int how)
      throws IOException {
    return names.change(() -> {
      parent(to);
      Entry moved = required(from, name);
      Entry replaced = entry(to, newName);
      if (how == EXCHANGE) {
        Entry other = required(to, newName);
        place(moved.position(), other.node(), to, from);
        place(other.position(), moved.node(), from, to);
        return null;
      }
      if (replaced != null) {
        if (how == KEEP_TARGET) {
          throw new Refusal(Refusal.EEXIST);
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
      arrive(moved.node(), from, to);
      return replaced == null ? null : replaced.node();
    });
  }

  /** Points an entry at a node that comes from another directory. */
  private void place(long entry, Node node, long from, long to) throws IOException {
    sql.update("UPDATE entry SET node = ? WHERE id = ?", node.id(), entry);
    arrive(node, from, to);
  }

  private void arrive(Node node, long from, long to) throws IOException {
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
