package io.intarsia.library.checkout;

import io.intarsia.library.progress.Progress;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.util.List;

/**
 * Reads a frame, verifies the needed chunks and writes them to their disk offsets. Each thread has
 * its own instance.
 */
final class FrameWriter {
  private final ChunkReader reader;
  private final FrameWindow.Output sink;
  private final boolean verify;
  private final Progress progress;
  private byte[] plain = new byte[0];

  FrameWriter(ChunkReader reader, FrameWindow.Output sink, boolean verify, Progress progress) {
    this.reader = reader;
    this.sink = sink;
    this.verify = verify;
    this.progress = progress;
  }

  void write(FrameWork work) throws IOException {
    if (plain.length < work.frame().plainLength()) {
      plain = new byte[work.frame().plainLength()];
    }
    List<FrameWork.Piece> pieces = work.inFrameOrder();
    try {
      reader.readFrame(work.frame(), plain);
      if (verify) {
        verify(work, pieces);
      }
    } catch (DamagedException e) {
      readOtherCopies(work, pieces, e);
    }
    int first = 0;
    while (first < pieces.size()) {
      int end = first + 1;
      long length = pieces.get(first).length();
      while (end < pieces.size() && continues(pieces.get(end - 1), pieces.get(end))) {
        length += pieces.get(end).length();
        end++;
      }
      FrameWork.Piece piece = pieces.get(first);
      int zeros = pieces.get(end - 1).zeros();
      sink.write(piece.disk(), plain, piece.frameOffset(), (int) length, zeros);
      progress.advance(length);
      first = end;
    }
  }

  /** Fills in the needed parts of a damaged frame from other packs that have the same chunks. */
  private void readOtherCopies(
      FrameWork work, List<FrameWork.Piece> pieces, DamagedException failure) throws IOException {
    int readOffset = -1;
    for (FrameWork.Piece piece : pieces) {
      if (piece.chunkOffset() != readOffset) {
        byte[] chunk = reader.readOtherCopy(piece.chunk(), work.frame(), failure);
        if (chunk.length != piece.chunkLength()) {
          throw failure;
        }
        readOffset = piece.chunkOffset();
        System.arraycopy(chunk, 0, plain, readOffset, chunk.length);
      }
    }
  }

  private static boolean continues(FrameWork.Piece a, FrameWork.Piece b) {
    return a.disk() + a.length() == b.disk() && a.frameOffset() + a.length() == b.frameOffset();
  }

  private void verify(FrameWork work, List<FrameWork.Piece> pieces) throws IOException {
    int verifiedOffset = -1;
    for (FrameWork.Piece piece : pieces) {
      if (piece.chunkOffset() != verifiedOffset) {
        Fingerprint found =
            reader.fingerprints().ofChunk(plain, piece.chunkOffset(), piece.chunkLength());
        if (!found.equals(piece.chunk())) {
          reader.reportDamage(work.frame());
          throw new DamagedException(
              "pack " + work.frame().pack(),
              "a chunk does not match its checksum",
              work.frame().offset(),
              piece.chunk());
        }
        verifiedOffset = piece.chunkOffset();
      }
    }
  }
}
