package io.intarsia.library.tree;

import io.intarsia.bytes.table.ScratchLongs;
import io.intarsia.library.manifest.HardLinks;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.List;

/** The hard link groups of a file system, in a hash table of path numbers. */
final class LinkedPaths {
  static final LinkedPaths NONE = new LinkedPaths();

  private static final int PATH = 0;
  private static final int FILE = 1;
  private static final int LINKS = 2;
  private static final int SLOT_LONGS = 3;

  private ScratchLongs slots = new ScratchLongs();
  private long capacity = 4;
  private long size;

  private LinkedPaths() {}

  static LinkedPaths read(ObjectSource objects, List<Fingerprint> table) throws IOException {
    LinkedPaths read = new LinkedPaths();
    HardLinks.read(
        objects,
        table,
        group -> {
          long file = PathNumber.of(group.getFirst());
          group.forEach(path -> read.add(PathNumber.of(path), file, group.size()));
        });
    return read;
  }

  private void add(long path, long file, int count) {
    if (++size > capacity / 4 * 3) {
      grow();
    }
    put(path, file, count);
  }

  private void grow() {
    ScratchLongs old = slots;
    long end = capacity * SLOT_LONGS;
    slots = new ScratchLongs();
    capacity *= 2;
    for (long at = 0; at < end; at += SLOT_LONGS) {
      if (old.get(at + LINKS) != 0) {
        put(old.get(at + PATH), old.get(at + FILE), old.get(at + LINKS));
      }
    }
    old.clear();
  }

  private void put(long path, long file, long count) {
    long at = find(path);
    slots.set(at + PATH, path);
    slots.set(at + FILE, file);
    slots.set(at + LINKS, count);
  }

  /** The start of the path's slot, or of the empty slot where it would go. */
  private long find(long path) {
    long at = (path & (capacity - 1)) * SLOT_LONGS;
    while (slots.get(at + LINKS) != 0 && slots.get(at + PATH) != path) {
      at = (at + SLOT_LONGS) % (capacity * SLOT_LONGS);
    }
    return at;
  }

  /** The number that a file has under all its paths. */
  long file(long path) {
    long at = find(path);
    return slots.get(at + LINKS) == 0 ? path : slots.get(at + FILE);
  }

  /** How many paths lead to the file that this one leads to. */
  int links(long path) {
    return Math.max(1, (int) slots.get(find(path) + LINKS));
  }

  long bytes() {
    return slots.heapBytes();
  }
}
