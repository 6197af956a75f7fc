package io.intarsia.bytes.debug;

import java.util.concurrent.atomic.LongAdder;

/**
 * The work that this process has done. Unlike times, these counts do not depend on the machine or
 * its load. Counting takes no lock.
 */
public enum WorkCounter {
  /** Directory entries that were written to new listings. */
  LISTED_FILES,
  /** Bytes that were split into chunks and hashed. */
  HASHED_BYTES,
  /** Bytes of compressed or inline files that were read through a guest's file system. */
  UNPACKED_BYTES,
  /** Stored bytes of the frames that were read from packs, including those of delta bases. */
  STORE_BYTES,
  /** Bytes that those frames were decompressed to. An uncompressed frame counts with its length. */
  FRAME_BYTES,
  /** Bytes that were taken from chunks, whether or not their frames were cached. */
  CHUNK_BYTES,
  /** Bytes of original image files that were compressed again for a reader. */
  REBUILT_BYTES,
  /** Entries that were read from stored listings. */
  STORED_ENTRIES,
  /** Syncs of the files of overlays and of other sparse files. */
  SPARSE_FILE_SYNCS;

  @SuppressWarnings("ImmutableEnumChecker") // the totals belong to the process
  private final LongAdder total = new LongAdder();

  public void add(long amount) {
    total.add(amount);
  }

  public long total() {
    return total.sum();
  }
}
