package io.intarsia.maintain.mount;

import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.maintain.agent.FileStatus;
import io.intarsia.maintain.agent.ImageFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The files that the host's kernel knows, and their names. The hard links of a regular file share a
 * node, and so their cache. Anything else has one name, which gives it one depth. Not thread-safe.
 */
final class ServedNodes {
  static final long ROOT = 1;

  private final Map<Long, Node> byId = new HashMap<>();
  private final Map<Name, Node> byName = new HashMap<>();
  private final Map<Inode, Node> files = new HashMap<>();
  private long lastId = ROOT;

  /** The {@code directory} is the node of the parent. */
  record Name(Node directory, String name) {
    String path() throws ErrnoException {
      return (directory.id == ROOT ? "" : directory.path()) + "/" + name;
    }
  }

  private record Inode(long device, long number, int type) {}

  static final class Node {
    final long id;
    final List<ImageFile> open = new ArrayList<>();

    /** Whether the program that has created this file still has it open. */
    boolean isBeingCreated;

    /** As of the last lookup. */
    private @Nullable FileStatus status;

    private final Inode inode;
    private final List<Name> names = new ArrayList<>();
    private long lookups;

    private Node(long id, Inode inode) {
      this.id = id;
      this.inode = inode;
    }

    String path() throws ErrnoException {
      if (id != ROOT && names.isEmpty()) {
        throw new ErrnoException(ErrnoException.ENOENT);
      }
      return id == ROOT ? "/" : names.getLast().path();
    }

    /** The agent's descriptor or path. A deleted file remains usable while it is open. */
    Object target() throws ErrnoException {
      return open.isEmpty() ? path() : open.getLast().descriptor();
    }
  }

  ServedNodes() {
    byId.put(ROOT, new Node(ROOT, new Inode(0, 0, FileStatus.DIRECTORY)));
  }

  Node get(long id) throws ErrnoException {
    Node node = byId.get(id);
    if (node == null) {
      throw new ErrnoException(ErrnoException.ENOENT);
    }
    return node;
  }

  /** What the last lookup found, if that was a directory which still has this name. */
  @Nullable FileStatus knownDirectory(Name name) {
    Node node = byName.get(name);
    return node != null && node.inode.type == FileStatus.DIRECTORY ? node.status : null;
  }

  /** Counts a lookup. */
  Node register(Name name, FileStatus status) {
    Inode inode = new Inode(status.device(), status.inode(), status.type());
    Node node = byName.get(name);
    if (node == null || !node.inode.equals(inode)) {
      remove(name);
      node = status.isFile() ? files.get(inode) : null;
      if (node == null) {
        node = new Node(++lastId, inode);
        byId.put(node.id, node);
      }
      add(name, node);
    }
    node.lookups++;
    node.status = status;
    return node;
  }

  private void add(Name name, Node node) {
    byName.put(name, node);
    node.names.add(name);
    if (node.inode.type == FileStatus.FILE) {
      files.put(node.inode, node);
    }
  }

  /** Returns the node that had the name. Its inode number may now be reused. */
  @Nullable Node remove(Name name) {
    Node node = byName.remove(name);
    if (node != null && node.names.remove(name) && node.names.isEmpty()) {
      files.remove(node.inode, node);
    }
    return node;
  }

  void rename(Name from, Name to) {
    Node node = remove(from);
    remove(to);
    if (node != null) {
      add(to, node);
    }
  }

  void forget(long id, long lookups) {
    Node node = byId.get(id);
    if (node != null && id != ROOT && (node.lookups -= lookups) <= 0) {
      List.copyOf(node.names).forEach(this::remove);
      byId.remove(id);
    }
  }
}
