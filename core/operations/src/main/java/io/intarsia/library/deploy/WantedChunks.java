package io.intarsia.library.deploy;

import io.intarsia.library.progress.Progress;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.read.FrameWindow;
import io.intarsia.store.read.FrameWork;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;

/** The chunks that a file still needs, with their offsets in it. Not thread-safe. */
final class WantedChunks {
  private final Map<Fingerprint, List<Piece>> chunks = new LinkedHashMap<>();
  private final PatchedFile file;
  private final Progress progress;
  private int pieces;

  /** A piece at offset {@code disk} of the disk and {@code from} of the chunk. */
  record Piece(long disk, int from, int length) {}

  WantedChunks(PatchedFile file, Progress progress) {
    this.file = file;
    this.progress = progress;
  }

  void add(Fingerprint chunk, Piece piece) {
    chunks.computeIfAbsent(chunk, _ -> new ArrayList<>(1)).add(piece);
    pieces++;
  }

  int pieces() {
    return pieces;
  }

  boolean has(Fingerprint chunk) {
    return chunks.containsKey(chunk);
  }

  /** The first remaining chunks, in disk order. */
  List<Fingerprint> first(int count) {
    return chunks.keySet().stream().limit(count).toList();
  }

  private List<Piece> take(Fingerprint chunk, int length) throws InvalidObjectException {
    List<Piece> taken = Objects.requireNonNullElse(chunks.remove(chunk), List.of());
    pieces -= taken.size();
    for (Piece piece : taken) {
      if ((long) piece.from + piece.length > length) {
        throw new InvalidObjectException(
            "a block map refers to bytes past the end of chunk " + chunk);
      }
    }
    return taken;
  }

  /** Writes a chunk to all its offsets, and returns the bytes written. */
  long write(Fingerprint chunk, byte[] bytes, int offset, int length) throws IOException {
    long written = 0;
    for (Piece piece : take(chunk, length)) {
      file.write(piece.disk, bytes, offset + piece.from, piece.length);
      written += piece.length;
    }
    progress.advance(written);
    return written;
  }

  /** Writes all remaining chunks from a store, frame by frame. */
  void write(ChunkReader reader, ExecutorService threads) throws IOException {
    FrameWindow window = new FrameWindow(file, true, progress::advance);
    for (Fingerprint chunk : first(pieces)) {
      Place place = reader.require(chunk);
      for (Piece piece : take(chunk, place.length())) {
        window.add(
            place.frame(),
            new FrameWork.Piece(
                piece.disk, chunk, place.offset(), place.length(), piece.from, piece.length));
      }
    }
    window.write(reader, threads);
  }
}
