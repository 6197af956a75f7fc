package io.intarsia.formats.filesystem.exfat;

import static io.intarsia.formats.filesystem.exfat.ExfatLayout.*;

import io.intarsia.formats.filesystem.fat.Chain;
import java.io.IOException;

/** A cursor over a directory's entries that follows its cluster chain. */
final class Entries {
  private final Volume volume;
  private final Chain chain;
  private final byte[] entry = new byte[ENTRY_BYTES];
  private int at;

  /** The bytes remaining in the directory; only an upper bound for the root. */
  private long left;

  /** Starts at offset {@code at} in cluster {@code first}. */
  Entries(Volume volume, long first, boolean contiguous, int at, long left) throws IOException {
    this.volume = volume;
    this.chain = new Chain(volume, first, contiguous);
    this.at = at;
    this.left = left;
  }

  /** The cluster of the current entry. */
  long cluster() {
    return chain.cluster();
  }

  /** The disk offset of the current entry. */
  long offset() {
    return volume.clusterOffset(chain.cluster()) + at - ENTRY_BYTES;
  }

  /** The current entry, which {@link #next} overwrites. */
  byte[] entry() {
    return entry;
  }

  int type() {
    return entry[0] & 0xFF;
  }

  /** Reads the next entry; false when the directory ends. */
  boolean next() throws IOException {
    if (left < ENTRY_BYTES) {
      return false;
    }
    if (at == volume.clusterBytes()) {
      if (!chain.advance()) {
        return false;
      }
      at = 0;
    }
    volume.read(volume.clusterOffset(chain.cluster()) + at, entry, ENTRY_BYTES);
    at += ENTRY_BYTES;
    left -= ENTRY_BYTES;
    return type() != TYPE_END;
  }
}
