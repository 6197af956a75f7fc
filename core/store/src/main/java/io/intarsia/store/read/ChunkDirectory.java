package io.intarsia.store.read;

import io.intarsia.store.PackId;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.pack.PackFile;
import io.intarsia.store.pack.PackFrame;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Remembers which table of contents lists a chunk, in far less memory than the tables need. Cleared
 * when full. Thread-safe.
 */
final class ChunkDirectory {
  private final int maxChunks;

  /** By the serial number of their first chunk. */
  private final NavigableMap<Integer, PackId> packs = new TreeMap<>();

  /** Open addressing. A slot has 32 bits of a fingerprint, then a serial number from 1 on. */
  private long[] slots = new long[1];

  private int count;

  /** A position in a pack's table, which probably has the fingerprint. */
  record Candidate(PackId pack, int chunk) {}

  ChunkDirectory(int maxChunks) {
    this.maxChunks = maxChunks;
  }

  synchronized void add(PackFile pack) {
    if (count + pack.chunkCount() > maxChunks) {
      slots = new long[1];
      packs.clear();
      count = 0;
    }
    packs.put(count + 1, pack.id());
    for (PackFrame frame : pack.frames()) {
      for (int chunk = 0; chunk < frame.chunkCount(); chunk++) {
        if (++count > slots.length / 4 * 3) {
          grow();
        }
        insert((long) tag(frame.fingerprint(chunk)) << Integer.SIZE | count);
      }
    }
  }

  synchronized List<Candidate> candidates(Fingerprint fingerprint) {
    List<Candidate> found = new ArrayList<>(1);
    int tag = tag(fingerprint);
    for (int at = wrap(tag); slots[at] != 0; at = wrap(at + 1)) {
      if (tag(slots[at]) == tag) {
        int serial = (int) slots[at];
        Map.Entry<Integer, PackId> pack = Objects.requireNonNull(packs.floorEntry(serial));
        found.add(new Candidate(pack.getValue(), serial - pack.getKey()));
      }
    }
    return found;
  }

  private void grow() {
    long[] old = slots;
    slots = new long[2 * old.length];
    for (long slot : old) {
      if (slot != 0) {
        insert(slot);
      }
    }
  }

  private void insert(long slot) {
    int at = wrap(tag(slot));
    while (slots[at] != 0) {
      at = wrap(at + 1);
    }
    slots[at] = slot;
  }

  private int wrap(int position) {
    return position & (slots.length - 1);
  }

  private static int tag(Fingerprint fingerprint) {
    return (int) fingerprint.word(1);
  }

  private static int tag(long slot) {
    return (int) (slot >>> Integer.SIZE);
  }
}
