package io.intarsia.library.checkin.chunk;

import io.intarsia.bytes.sha256.Sha256Batch;
import io.intarsia.library.checkin.base.BaseDisk;
import io.intarsia.library.checkin.plan.Contents;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Hashes the new files of several chunks that lie within one batch side by side. Thread-safe. */
public record WholeFiles(Contents contents, BaseDisk.Known stored) {
  /** Adds the SHA-256 of each such file to its first piece. Does nothing without lanes. */
  public ChunkedBatch hash(ChunkedBatch chunked) throws IOException {
    if (!Sha256Batch.usesLanes()) {
      return chunked;
    }
    Sha256Batch hashes = new Sha256Batch(chunked.buffer());
    List<List<Piece>> files = new ArrayList<>();
    int at = 0;
    for (int i = 0; i < chunked.pieces().size(); i++) {
      Run run = chunked.batch().runs().get(i);
      List<Piece> pieces = chunked.pieces().get(i);
      if (pieces.size() > 1
          && run instanceof Run.ContentRun file
          && file.length() == contents.size(file.content())
          && hasNewChunk(pieces)) {
        hashes.add(at, file.length());
        files.add(pieces);
      }
      at += run.bufferBytes();
    }
    byte[] digests = hashes.digests();
    for (int i = 0; i < files.size(); i++) {
      List<Piece> pieces = files.get(i);
      pieces.set(
          0, pieces.getFirst().withSha256(Fingerprint.read(digests, i * Fingerprint.LENGTH)));
    }
    return chunked;
  }

  private boolean hasNewChunk(List<Piece> pieces) throws IOException {
    for (Piece piece : pieces) {
      if (piece.fingerprint() != null && !stored.isKnown(piece.fingerprint())) {
        return true;
      }
    }
    return false;
  }
}
