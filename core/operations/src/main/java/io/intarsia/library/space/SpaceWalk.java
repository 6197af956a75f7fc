package io.intarsia.library.space;

import io.intarsia.bytes.work.Budget;
import io.intarsia.library.error.LibraryException;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.index.IndexSegment;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Divides the stored bytes among images, numbered from 1. All roots are first passed to {@link
 * #mark} and then to {@link #cost}.
 *
 * <p>The cost of a chunk or object is its size plus the cost of what it references, and is split
 * equally among the references to it. The costs of the roots therefore add up to the size of
 * everything reachable. An object is read at most three times, however many versions use it. Lost
 * data counts as empty. Not thread-safe.
 */
final class SpaceWalk {
  private static final int SHARED = -1;
  private static final int BYTES_PER_ENTRY = 8;

  /** Bounds the recursion. The block map, which is shallow, also references the data of files. */
  private static final int MAX_DEPTH = 500;

  private final IndexView view;
  private final ChunkReader reader;
  private final double parityFactor;
  private final double entryOverhead;
  private final double[] exclusive;

  /** By index entry: 0, the only image that uses it, or {@link #SHARED}. */
  private final int[] owners;

  /** The number of references; for an object in {@link #costed}, the float bits of their cost. */
  private final int[] references;

  private final BitSet costed = new BitSet();

  /**
   * @param parityFactor the size of packs and parity relative to the packs alone
   * @param entryOverhead the bytes that each chunk or object takes in tables
   */
  SpaceWalk(
      IndexView view, ChunkReader reader, int images, double parityFactor, double entryOverhead)
      throws LibraryException {
    long entries = entries(view);
    if (entries > Math.min(1 << 30, Budget.capacity() / 2 / BYTES_PER_ENTRY)) {
      throw new LibraryException(
          "not enough memory to compute space usage for " + entries + " index entries");
    }
    this.view = view;
    this.reader = reader;
    this.parityFactor = parityFactor;
    this.entryOverhead = entryOverhead;
    this.exclusive = new double[images + 1];
    this.owners = new int[(int) entries];
    this.references = new int[(int) entries];
  }

  static long entries(IndexView view) {
    return view.segments().stream().mapToLong(IndexSegment::entryCount).sum();
  }

  void mark(Fingerprint root, int image) throws IOException {
    mark(root, image, true, 0);
  }

  /** Descends when an object is first reached, and once more when it turns out to be shared. */
  private void mark(Fingerprint object, int image, boolean isNewReference, int depth)
      throws IOException {
    int before = claim(object, image, isNewReference);
    StoredObject read = before == SHARED || before == image ? null : read(object, depth);
    if (read != null) {
      int owner = before == 0 ? image : SHARED;
      for (Fingerprint chunk : read.chunkRefs()) {
        claim(chunk, owner, before == 0);
      }
      for (Fingerprint below : read.objectRefs()) {
        mark(below, owner, before == 0, depth + 1);
      }
    }
  }

  /** Returns the previous owner, or {@link #SHARED} for lost data. */
  private int claim(Fingerprint fingerprint, int image, boolean isNewReference) {
    Entry entry = find(fingerprint);
    if (entry == null) {
      return SHARED;
    }
    int before = owners[entry.number];
    if (isNewReference && references[entry.number] < Integer.MAX_VALUE) {
      references[entry.number]++;
    }
    owners[entry.number] = before == 0 || before == image ? image : SHARED;
    if (before == 0 && image != SHARED) {
      exclusive[image] += entry.bytes;
    } else if (before > 0 && before != image) {
      exclusive[before] -= entry.bytes;
    }
    return before;
  }

  double exclusive(int image) {
    return exclusive[image];
  }

  /** The bytes that one reference to a root accounts for. */
  double cost(Fingerprint root) throws IOException {
    return cost(root, 0);
  }

  private double cost(Fingerprint object, int depth) throws IOException {
    Entry entry = find(object);
    if (entry == null) {
      return 0;
    }
    if (!costed.get(entry.number)) {
      double bytes = entry.bytes;
      StoredObject read = read(object, depth);
      for (Fingerprint chunk : read == null ? List.<Fingerprint>of() : read.chunkRefs()) {
        Entry found = find(chunk);
        bytes += found == null ? 0 : found.bytes / Math.max(1, references[found.number]);
      }
      for (Fingerprint below : read == null ? List.<Fingerprint>of() : read.objectRefs()) {
        bytes += cost(below, depth + 1);
      }
      references[entry.number] =
          Float.floatToIntBits((float) (bytes / Math.max(1, references[entry.number])));
      costed.set(entry.number);
    }
    return Float.intBitsToFloat(references[entry.number]);
  }

  private @Nullable StoredObject read(Fingerprint object, int depth) throws IOException {
    try {
      return depth > MAX_DEPTH ? null : reader.readObject(object);
    } catch (StoreException e) {
      return null;
    }
  }

  private record Entry(int number, double bytes) {}

  /** Finds the first copy of a chunk or object; further copies count as garbage. */
  private @Nullable Entry find(Fingerprint fingerprint) {
    long first = 0;
    for (IndexSegment segment : view.segments()) {
      try {
        long at = segment.find(fingerprint);
        if (at >= 0) {
          double stored = IndexView.place(segment, at).storedLength();
          return new Entry((int) (first + at), stored * parityFactor + entryOverhead);
        }
      } catch (DamagedException e) {
        // another segment may have it
      }
      first += segment.entryCount();
    }
    return null;
  }
}
