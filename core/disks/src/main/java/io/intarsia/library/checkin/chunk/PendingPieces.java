package io.intarsia.library.checkin.chunk;

import io.intarsia.bytes.sha256.Sha256Batch;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.frame.Fingerprints;
import java.util.ArrayList;
import java.util.List;

/** Collects the chunks of a buffer, so that they can be fingerprinted together. */
final class PendingPieces {
  private static final Piece PLACEHOLDER = Piece.zeros(0, 0);

  private final Sha256Batch hashes;
  private final List<Slot> slots = new ArrayList<>();

  private record Slot(
      List<Piece> pieces, int index, long offset, int length, int at, boolean isWholeFile) {}

  PendingPieces(byte[] buffer) {
    this.hashes = new Sha256Batch(buffer);
  }

  /** Reserves the next element of a list for the chunk at {@code at} in the buffer. */
  void add(List<Piece> pieces, long offset, int length, int at, boolean isWholeFile) {
    hashes.add(at, length);
    slots.add(new Slot(pieces, pieces.size(), offset, length, at, isWholeFile));
    pieces.add(PLACEHOLDER);
  }

  /** Hashes the chunks and fills in the reserved elements. */
  void finish(Fingerprints fingerprints) {
    byte[] digests = hashes.digests();
    for (int i = 0; i < slots.size(); i++) {
      Slot slot = slots.get(i);
      Fingerprint sha256 = Fingerprint.read(digests, i * Fingerprint.LENGTH);
      Piece piece = Piece.chunk(slot.offset, slot.length, fingerprints.ofSha256(sha256), slot.at);
      // A keyed fingerprint does not reveal the file's SHA-256.
      boolean needsSha256 = slot.isWholeFile && fingerprints.isKeyed();
      slot.pieces.set(slot.index, needsSha256 ? piece.withSha256(sha256) : piece);
    }
  }
}
