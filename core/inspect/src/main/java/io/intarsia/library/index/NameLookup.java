package io.intarsia.library.index;

import java.io.IOException;
import java.util.Arrays;

/** Finds entries of an indexed directory by name, fastest in ascending order. */
final class NameLookup {
  private final FileIndex index;
  private final int[] entries;
  private int next;

  /** The directory -1 is empty. */
  NameLookup(FileIndex index, int directory) throws IOException {
    this.index = index;
    this.entries = directory < 0 ? new int[0] : index.list(directory).toArray();
  }

  /** The entry of a name, or -1. */
  int find(byte[] name) throws IOException {
    int low = 0;
    int high = entries.length;
    for (int at = Math.min(next, high - 1); low < high; at = (low + high) >>> 1) {
      int order = Arrays.compareUnsigned(index.name(entries[at]), name);
      if (order == 0) {
        next = at + 1;
        return entries[at];
      }
      if (order < 0) {
        low = at + 1;
      } else {
        high = at;
      }
    }
    next = low;
    return -1;
  }
}
