package io.intarsia.store.chunk;

import io.intarsia.bytes.BinarySearch;
import io.intarsia.bytes.table.ScratchLongs;

/** A list of fingerprints that takes a bounded amount of heap. Not thread-safe. */
public final class FingerprintList {
  private static final long WORDS = 4;

  private final ScratchLongs words = new ScratchLongs();
  private int size;

  public void add(Fingerprint fingerprint) {
    set(size, fingerprint);
  }

  /** Replaces an element, or appends one if the index is the size. */
  public void set(int index, Fingerprint fingerprint) {
    for (int word = 0; word < WORDS; word++) {
      words.set(index * WORDS + word, fingerprint.word(word));
    }
    size = Math.max(size, Math.incrementExact(index));
  }

  public Fingerprint get(int index) {
    long at = index * WORDS;
    return Fingerprint.ofWords(
        words.get(at), words.get(at + 1), words.get(at + 2), words.get(at + 3));
  }

  /** The index of a fingerprint in a sorted list, or -1. */
  public int binarySearch(Fingerprint wanted) {
    int at =
        BinarySearch.first(
            0,
            size,
            i -> {
              int order = Long.compareUnsigned(words.get(i * WORDS), wanted.word(0));
              return (order == 0 ? get(i).compareTo(wanted) : order) >= 0;
            });
    return at < size && get(at).equals(wanted) ? at : -1;
  }

  public int size() {
    return size;
  }

  public void clear() {
    words.clear();
    size = 0;
  }
}
