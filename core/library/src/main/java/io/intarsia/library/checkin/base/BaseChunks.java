package io.intarsia.library.checkin.base;

import io.intarsia.bytes.Zeros;
import io.intarsia.library.checkin.plan.Contents;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds chunks of contents without reading the disk, for files of which only a part changed: where
 * all bytes of a chunk's place in the file did not change, and are one chunk on the stored disk. Of
 * a place with holes the chunk is looked at in the store, since it has to have zeros there.
 */
final class BaseChunks {
  /** Chunks that are looked up at once. */
  private static final int CHUNKS_AHEAD = 256;

  private final Contents contents;
  private final SameRanges ranges;
  private final BasePieces pieces;
  private final ChunkReader reader;
  private final BaseDisk.Known known;
  private final int chunkSize;

  BaseChunks(
      Contents contents,
      SameRanges ranges,
      BasePieces pieces,
      ChunkReader reader,
      BaseDisk.Known known,
      int chunkSize) {
    this.contents = contents;
    this.ranges = ranges;
    this.pieces = pieces;
    this.reader = reader;
    this.known = known;
    this.chunkSize = chunkSize;
  }

  /**
   * The next chunks of a content, null for each that has to be read.
   *
   * @param from a multiple of the chunk size inside the content
   */
  List<@Nullable Fingerprint> find(int content, long from) throws IOException {
    long size = contents.size(content);
    long to = Math.min(size, from + (long) CHUNKS_AHEAD * chunkSize);
    Cells cells = new Cells(from, to);
    contents.visitClaims(
        content,
        from,
        to,
        (file, disk, length) -> {
          cells.shift = file - disk;
          long end = disk + length;
          for (long pos = disk; pos < end; ) {
            long changed = Math.min(end, ranges.nextChanged(pos));
            pieces.visitChunks(pos, changed, cells);
            pos = changed == end ? end : Math.min(end, ranges.nextSame(changed));
            cells.changed(changed, pos);
          }
        });
    cells.finishCell();
    cells.checkHoles();
    return cells.chunks;
  }

  /** Bytes of the place of a chunk that are no holes. */
  private record Part(int from, int to) {}

  /** A chunk that is taken if it has zeros outside of these parts. */
  private record Holes(int index, Fingerprint chunk, int length, List<Part> parts) {}

  /** Gathers what the stored disk has, one place of a chunk after the other. */
  private final class Cells implements BlockMap.Visitor {
    private final List<@Nullable Fingerprint> chunks;
    private final long from;
    private final long to;
    private long shift;
    private long cell = -1;
    private @Nullable Fingerprint chunk;
    private boolean differs;
    private final List<Holes> unsure = new ArrayList<>();
    private List<Part> parts = new ArrayList<>();

    Cells(long from, long to) {
      this.from = from;
      this.to = to;
      int count = (int) ((to - from + chunkSize - 1) / chunkSize);
      this.chunks = new ArrayList<>(Collections.nCopies(count, null));
    }

    void changed(long disk, long end) throws IOException {
      for (long pos = disk + shift; pos < end + shift; pos = cell + chunkSize) {
        enterCell(pos);
        differs = true;
      }
    }

    /** Where these stand in a chunk, that has zeros there too, or is another one. */
    @Override
    public void zeros(long diskOffset, long bytes) {}

    @Override
    public void place(long diskOffset, ContentId id, long inChunk, long bytes) throws IOException {
      long file = diskOffset + shift;
      enterCell(file);
      Fingerprint found = id.requireFingerprint();
      differs |= inChunk != file - cell || (chunk != null && !chunk.equals(found));
      chunk = found;
      parts.add(new Part((int) inChunk, (int) (inChunk + bytes)));
      if (file + bytes > cell + chunkSize) {
        changed(diskOffset, diskOffset + bytes);
      }
    }

    private void enterCell(long file) throws IOException {
      long next = file - file % chunkSize;
      if (next != cell) {
        finishCell();
        cell = next;
        chunk = null;
        differs = false;
        parts = new ArrayList<>();
      }
    }

    void finishCell() throws IOException {
      Fingerprint found = chunk;
      int length = (int) Math.min(chunkSize, to - cell);
      if (found == null || differs || !isHere(found, length)) {
        return;
      }
      int index = (int) ((cell - from) / chunkSize);
      if (parts.stream().mapToInt(part -> part.to - part.from).sum() == length) {
        chunks.set(index, found);
      } else {
        unsure.add(new Holes(index, found, length, parts));
      }
    }

    private boolean isHere(Fingerprint found, int length) throws IOException {
      Place place = reader.locate(found);
      return place != null && place.length() == length && known.isKnown(found);
    }

    /** Looks into the chunks of places with holes, on all processors. */
    void checkHoles() throws IOException {
      try {
        unsure.parallelStream()
            .filter(this::hasZeros)
            .toList()
            .forEach(holes -> chunks.set(holes.index, holes.chunk));
      } catch (UncheckedIOException e) {
        throw e.getCause();
      }
    }

    private boolean hasZeros(Holes holes) {
      byte[] rest = new byte[holes.length];
      try {
        reader.readChunk(holes.chunk, 0, rest, 0, holes.length);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      holes.parts.forEach(part -> Arrays.fill(rest, part.from, part.to, (byte) 0));
      return Zeros.isZero(rest, 0, holes.length);
    }
  }
}
