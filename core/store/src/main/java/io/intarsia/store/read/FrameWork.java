package io.intarsia.store.read;

import io.intarsia.store.FrameId;
import io.intarsia.store.chunk.Fingerprint;
import java.util.Comparator;
import java.util.List;

/** The pieces that one window needs from one frame. */
public record FrameWork(FrameId frame, List<Piece> pieces) {
  /** A disk piece at {@code from} in the chunk at {@code chunkOffset} of the frame. */
  public record Piece(
      long disk, Fingerprint chunk, int chunkOffset, int chunkLength, int from, int length) {
    int frameOffset() {
      return chunkOffset + from;
    }
  }

  /** The pieces by frame offset, so that adjacent ones can be merged into one write. */
  List<Piece> inFrameOrder() {
    pieces.sort(Comparator.comparingInt(Piece::frameOffset).thenComparingLong(Piece::disk));
    return pieces;
  }
}
