package io.intarsia.library.index;

import java.io.IOException;

/** Iterates over the entry numbers of an indexed directory. */
public final class Listing {
  private final IndexReader reader;
  private int left;
  private int entry = -1;

  Listing(IndexReader reader) throws IOException {
    this.reader = reader;
    reader.fingerprint();
    this.left = reader.number();
  }

  public boolean hasNext() {
    return left > 0;
  }

  public int next() throws IOException {
    left--;
    entry = (int) (entry + 1L + reader.signed());
    return entry;
  }

  int[] toArray() throws IOException {
    int[] entries = new int[left];
    for (int i = 0; i < entries.length; i++) {
      entries[i] = next();
    }
    return entries;
  }
}
