package io.intarsia.library.checkin.match;

import io.intarsia.store.chunk.Fingerprint;
import java.util.List;

/** The content of one range of a stored disk. */
sealed interface StoredRange {
  /** In bytes, more than 0. */
  long length();

  /** A contiguous range of the disk. */
  sealed interface Run extends StoredRange {
    /** First byte on the disk. */
    long disk();

    default long end() {
      return disk() + length();
    }
  }

  record Zeros(long disk, long length) implements Run {}

  /** Up to 4 MiB, identified by the fingerprint that they would have as a chunk. */
  record Hashed(long disk, long length, Fingerprint fingerprint) implements Run {}

  /** Disjoint pieces, in chunk and disk order, of one chunk of at most 4 MiB. */
  record Parts(Fingerprint chunk, int chunkLength, List<Piece> pieces) implements StoredRange {
    public Parts {
      pieces = List.copyOf(pieces);
    }

    @Override
    public long length() {
      return pieces.stream().mapToLong(Piece::length).sum();
    }
  }

  /** A piece at offset {@code disk} of the disk and {@code from} of the chunk. */
  record Piece(long disk, int from, int length) {}
}
