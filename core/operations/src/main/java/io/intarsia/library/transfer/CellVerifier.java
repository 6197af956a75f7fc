package io.intarsia.library.transfer;

import io.intarsia.bytes.sha256.Sha256Batch;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.InvalidObjectException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Verifies the fingerprints that a block map segment gives for cells that are stored in several
 * pieces. Check-ins trust them, so they must be verified before another user's check-in can use
 * them.
 */
final class CellVerifier implements BlockMap.Visitor {
  private final long start;
  private final List<Cell> cells = new ArrayList<>();

  private record Cell(int offset, int length, Fingerprint fingerprint) {}

  CellVerifier(long start) {
    this.start = start;
  }

  @Override
  public void place(long diskOffset, ContentId content, long from, long length) {}

  @Override
  public void cell(long diskOffset, long length, Fingerprint fingerprint) {
    cells.add(new Cell((int) (diskOffset - start), (int) length, fingerprint));
  }

  /** Reads the segment if it has marks. */
  void check(BlockMap map, ChunkReader reader) throws IOException {
    if (cells.isEmpty()) {
      return;
    }
    Sha256Batch batch = new Sha256Batch(read(map, start, reader));
    for (Cell cell : cells) {
      batch.add(cell.offset, cell.length);
    }
    List<Fingerprint> expected = cells.stream().map(Cell::fingerprint).toList();
    if (!reader.fingerprints().ofDigests(batch.digests()).equals(expected)) {
      throw new InvalidObjectException("fingerprint mismatch in a block map");
    }
  }

  /** Reads the segment at disk offset {@code start}. */
  static byte[] read(BlockMap map, long start, ChunkReader reader) throws IOException {
    byte[] bytes = new byte[(int) BlockMap.SEGMENT_BYTES];
    map.visitChunks(
        start,
        start + 1,
        (diskOffset, chunk, from, length) ->
            reader.readChunk(chunk, from, bytes, (int) (diskOffset - start), length));
    return bytes;
  }
}
