package io.intarsia.fuse.kernel;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.fuse.node.Directory;
import io.intarsia.fuse.node.FixedDirectory;
import io.intarsia.fuse.node.Node;
import io.intarsia.fuse.node.Refusal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;

/** Resolves node ids. Idle directories are evicted and looked up again by number. Thread-safe. */
final class Nodes {
  private static final int DIRECTORIES = 4096;

  private final Directory above;
  private final KnownDirectories known = new KnownDirectories();
  private final RecentlyUsed<Integer, Directory> directories = new RecentlyUsed<>(DIRECTORIES);

  Nodes(Node top) {
    this.above = new FixedDirectory(Map.of("", top));
  }

  Node node(long node) throws IOException {
    return entry(node).node();
  }

  private Directory.Entry entry(long node) throws IOException {
    return byNumber(KnownDirectories.directory(node)).at(KnownDirectories.position(node));
  }

  Directory directory(long node) throws IOException {
    return byNumber(number(node));
  }

  private int number(long node) throws Refusal {
    int number = known.number(node);
    if (number == 0) {
      throw new Refusal(Refusal.ENOTDIR);
    }
    return number;
  }

  private Directory byNumber(int number) throws IOException {
    Deque<Integer> way = new ArrayDeque<>();
    int at = number;
    Directory found = above;
    while (at != 0) {
      Directory kept = directories.known(at);
      if (kept != null) {
        found = kept;
        break;
      }
      way.push(at);
      at = KnownDirectories.directory(known.node(at));
    }
    for (int next : way) {
      Directory around = found;
      int position = KnownDirectories.position(known.node(next));
      found = directories.get(next, () -> around.at(position).node().directory());
    }
    return found;
  }

  /** Assigns an entry its node id, which is valid until the kernel forgets it. */
  long learn(long directory, Directory.Entry entry, FileType type) throws Refusal {
    long node = KnownDirectories.node(number(directory), entry.position());
    if (type == FileType.DIRECTORY) {
      known.learn(node);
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
