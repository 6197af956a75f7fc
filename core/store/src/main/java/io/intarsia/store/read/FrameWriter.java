package io.intarsia.store.read;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.ThreadBuffer;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.FrameId;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.frame.ChunkVerifier;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Reads frames, verifies the needed chunks and writes them to their disk offsets. Each thread has
 * its own instance.
 */
final class FrameWriter {
  private final ChunkReader reader;
  private final FrameWindow.Output sink;
  private final boolean verify;
  private final LongConsumer progress;
  private final ChunkVerifier verifier;
  private byte[] plain = new byte[0];

  FrameWriter(ChunkReader reader, FrameWindow.Output sink, boolean verify, LongConsumer progress) {
    this.reader = reader;
    this.sink = sink;
    this.verify = verify;
    this.progress = progress;
    this.verifier = new ChunkVerifier(reader.fingerprints(), new ThreadBuffer());
  }

  void write(List<FrameWork> batch) throws IOException {
    for (FrameWork work : batch) {
      read(work);
    }
    verifier.flush();
  }

  private void read(FrameWork work) throws IOException {
    if (plain.length < work.frame().plainLength()) {
      plain = new byte[work.frame().plainLength()];
    }
    List<FrameWork.Piece> pieces = work.inFrameOrder();
    try {
      reader.readFrame(work.frame(), plain);
    } catch (DamagedException e) {
      DebugLog.retry("a frame is damaged", e);
      writeOtherCopies(work.frame(), pieces, plain, 0, e);
      return;
    }
    if (!verify) {
      writePieces(pieces, plain, 0);
      return;
    }
    FrameId frame = work.frame();
    verifier.add(
        plain,
        frame.plainLength(),
        chunks(pieces),
        (bytes, offset, mismatched) -> {
          if (!mismatched.isEmpty()) {
            reader.reportDamage(frame);
            writeOtherCopies(frame, pieces, bytes, offset, mismatch(frame, mismatched.getFirst()));
          } else {
            writePieces(pieces, bytes, offset);
          }
        });
  }

  private void writePieces(List<FrameWork.Piece> pieces, byte[] bytes, int offset)
      throws IOException {
    int first = 0;
    while (first < pieces.size()) {
      int end = first + 1;
      long length = pieces.get(first).length();
      while (end < pieces.size() && continues(pieces.get(end - 1), pieces.get(end))) {
        length += pieces.get(end).length();
        end++;
      }
      FrameWork.Piece piece = pieces.get(first);
      sink.write(piece.disk(), bytes, offset + piece.frameOffset(), (int) length);
      progress.accept(length);
      first = end;
    }
  }

  /** Writes the needed parts of a damaged frame from other packs that have the same chunks. */
  private void writeOtherCopies(
      FrameId frame,
      List<FrameWork.Piece> pieces,
      byte[] bytes,
      int offset,
      DamagedException failure)
      throws IOException {
    try {
      for (ChunkVerifier.Chunk chunk : chunks(pieces)) {
        byte[] copy = reader.readOtherCopy(chunk.fingerprint(), frame, failure);
        if (copy.length != chunk.length()) {
          throw failure;
        }
        System.arraycopy(copy, 0, bytes, offset + chunk.offset(), copy.length);
      }
    } catch (DamagedException e) {
      sink.lost(e);
      return;
    }
    writePieces(pieces, bytes, offset);
  }

  private static boolean continues(FrameWork.Piece a, FrameWork.Piece b) {
    return a.disk() + a.length() == b.disk() && a.frameOffset() + a.length() == b.frameOffset();
  }

  /** The distinct chunks of pieces that are in frame order. */
  private static List<ChunkVerifier.Chunk> chunks(List<FrameWork.Piece> pieces) {
    List<ChunkVerifier.Chunk> chunks = new ArrayList<>();
    for (FrameWork.Piece piece : pieces) {
      if (chunks.isEmpty() || chunks.getLast().offset() != piece.chunkOffset()) {
        chunks.add(
            new ChunkVerifier.Chunk(piece.chunk(), piece.chunkOffset(), piece.chunkLength()));
      }
    }
    return chunks;
  }

  private static DamagedException mismatch(FrameId frame, Fingerprint chunk) {
    return new DamagedException(
        PackLayout.key(frame.pack()), "data does not match its fingerprint", frame.offset(), chunk);
  }
}
