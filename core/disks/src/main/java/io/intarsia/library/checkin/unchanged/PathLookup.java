package io.intarsia.library.checkin.unchanged;

import io.intarsia.bytes.table.LongIntMap;
import io.intarsia.formats.filesystem.EntryNames;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Inode;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Resolves many absolute paths, and lists each directory on the way only once. */
final class PathLookup {
  private final Step root = new Step();
  private final LongIntMap visited = new LongIntMap();

  private static final class Step {
    private final Map<ByteBuffer, Step> next = new HashMap<>();
    private @Nullable Inode inode;
  }

  PathLookup(FileSystem fs, List<byte[]> paths) throws IOException {
    paths.forEach(this::step);
    root.inode = fs.root();
    ArrayDeque<Step> pending = new ArrayDeque<>(List.of(root));
    while (!pending.isEmpty()) {
      Step step = pending.pop();
      Inode inode = Objects.requireNonNull(step.inode);
      if (visited.putIfAbsent(inode.number(), 0)
          && inode.type() == FileType.DIRECTORY
          && !step.next.isEmpty()) {
        fs.listWithStale(
            inode,
            (name, number, generation) -> {
              Step child = step.next.get(ByteBuffer.wrap(name));
              if (child != null && child.inode == null && !fs.isStale(number, generation)) {
                child.inode = fs.inode(number);
                pending.push(child);
              }
            });
      }
    }
  }

  private Step step(byte[] path) {
    Step step = root;
    for (byte[] name : EntryNames.split(path)) {
      step = step.next.computeIfAbsent(ByteBuffer.wrap(name), _ -> new Step());
    }
    return step;
  }

  /** The inode at one of the paths; null if there is none. */
  @Nullable Inode inode(byte[] path) {
    return step(path).inode;
  }

  /** Whether one of the paths leads to or through an inode. */
  boolean passes(long inode) {
    return visited.containsKey(inode);
  }
}
