package io.intarsia.fuse.kernel;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.fuse.node.Directory;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.fuse.node.FixedDirectory;
import io.intarsia.fuse.node.FuseNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/** Resolves node ids. Idle directories are evicted and looked up again by number. Thread-safe. */
final class Nodes {
  private static final int MAX_CACHED_DIRECTORIES = 4096;

  private final Directory rootParent;
  private final KnownDirectories known = new KnownDirectories();
  private final RecentlyUsed<Integer, Directory> directories =
      new RecentlyUsed<>(MAX_CACHED_DIRECTORIES);

  Nodes(FuseNode top) {
    this.rootParent = new FixedDirectory(Map.of("", top));
  }

  FuseNode node(long node) throws IOException {
    return entry(node).node();
  }

  private Directory.Entry entry(long node) throws IOException {
    return byNumber(KnownDirectories.directory(node)).at(KnownDirectories.position(node));
  }

  Directory directory(long node) throws IOException {
    return byNumber(number(node));
  }

  private int number(long node) throws ErrnoException {
    int number = known.number(node);
    if (number == 0) {
      throw new ErrnoException(ErrnoException.ENOTDIR);
    }
    return number;
  }

  private Directory byNumber(int number) throws IOException {
    Deque<Integer> uncached = new ArrayDeque<>();
    int at = number;
    Directory found = rootParent;
    while (at != 0) {
      Directory cached = directories.known(at);
      if (cached != null) {
        found = cached;
        break;
      }
      uncached.push(at);
      at = KnownDirectories.directory(known.node(at));
    }
    for (int next : uncached) {
      Directory parent = found;
      int position = KnownDirectories.position(known.node(next));
      found = directories.get(next, () -> parent.at(position).node().directory());
    }
    return found;
  }

  /** Assigns an entry its node id, which is valid until the kernel forgets it. */
  long register(long directory, Directory.Entry entry, FileType type) throws ErrnoException {
    long node = KnownDirectories.node(number(directory), entry.position());
    if (type == FileType.DIRECTORY) {
      known.register(node);
    }
    return node;
  }

  void forget(long node, long count) {
    known.forget(node, count, directories::forget);
  }

  /** The path of a node below the mount point, for messages. */
  String path(long node) {
    Deque<byte[]> names = new ArrayDeque<>();
    try {
      long at = node;
      while (at != KnownDirectories.TOP) {
        names.push(entry(at).name());
        at = known.node(KnownDirectories.directory(at));
      }
    } catch (IOException e) {
      names.push("...".getBytes(StandardCharsets.UTF_8));
    }
    ByteArrayOutputStream path = new ByteArrayOutputStream();
    for (byte[] name : names) {
      path.write('/');
      path.writeBytes(name);
    }
    return path.toString(StandardCharsets.UTF_8);
  }
}
