package io.intarsia.library.checkin.base;

import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.Zeros;
import io.intarsia.bytes.work.WorkerPool;
import io.intarsia.library.checkin.guide.FileGuide;
import io.intarsia.library.checkin.plan.DiskContents;
import io.intarsia.library.checkin.plan.ImagePlan;
import io.intarsia.library.checkin.plan.StoredHoles;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.ContentList;
import io.intarsia.library.workspace.OrderedWork;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Finds the unchanged chunks of partly changed files without reading the disk. A chunk qualifies if
 * none of its bytes changed and it is a single chunk on the stored disk. If its range contains
 * holes, the stored chunk must have zeros there. {@link StoredHoles} normally proves that.
 * Otherwise the chunk is read, unless the source is cheaper to read; see {@link BaseDisk#rereads}.
 */
record BaseChunks(
    ImagePlan plan,
    FileGuide files,
    UnchangedRanges ranges,
    BasePieces pieces,
    ChunkReader reader,
    BaseDisk.Known known,
    int chunkSize,
    boolean rereads) {
  private static final ExecutorService CHECKERS = WorkerPool.shared("holes", Integer.MAX_VALUE);

  /** The number of chunks that are looked up at once. */
  private static final int CHUNKS_AHEAD = 256;

  /** The next chunks from a chunk boundary in a content; null for each that must be read. */
  List<@Nullable Fingerprint> find(int content, long from) throws IOException {
    DiskContents contents = plan.contents();
    long size = contents.size(content);
    long to = Math.min(size, from + (long) CHUNKS_AHEAD * chunkSize);
    Cells cells = new Cells(content, from, to);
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

  /** The known holes of a stored file, and some of its chunks by offset. */
  private record Predecessor(RangeList holes, Map<Long, Fingerprint> chunks) {}

  private Predecessor predecessor(int content, long from, long to) throws IOException {
    ContentId stored = files.predecessor(content);
    Predecessor found = new Predecessor(StoredHoles.of(plan, stored), new HashMap<>());
    if (found.holes.count() > 0) {
      ContentList.open(pieces.objects(), stored.requireFingerprint())
          .visit(from, to, (at, _, chunk) -> found.chunks.put(at, chunk));
    }
    return found;
  }

  /** A range within a chunk that is not a hole. */
  private record Part(int from, int to) {}

  /** A chunk that can be reused if it is all zeros outside these parts. */
  private record Holes(int index, Fingerprint chunk, int length, List<Part> parts) {}

  /** Collects the stored disk's data, one chunk position at a time. */
  private final class Cells implements BlockMap.Visitor {
    private final List<@Nullable Fingerprint> chunks;
    private final int content;
    private final long from;
    private final long to;
    private long shift;
    private long cell = -1;
    private @Nullable Fingerprint chunk;
    private boolean differs;
    private @Nullable Predecessor predecessor;
    private final List<Holes> candidates = new ArrayList<>();
    private List<Part> parts = new ArrayList<>();

    Cells(int content, long from, long to) {
      this.content = content;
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

    /** A hole inside a chunk matches only if the chunk has zeros there. */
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
      if (found == null || differs || !isReusable(found, length)) {
        return;
      }
      int index = (int) ((cell - from) / chunkSize);
      int dataBytes = 0;
      for (Part part : parts) {
        dataBytes += part.to - part.from;
      }
      if (dataBytes == length || hadSameHoles(found, length)) {
        chunks.set(index, found);
      } else if (!rereads) {
        candidates.add(new Holes(index, found, length, parts));
      }
    }

    /**
     * Whether the file's predecessor had this chunk here, with holes everywhere outside the parts.
     */
    private boolean hadSameHoles(Fingerprint found, int length) throws IOException {
      if (predecessor == null) {
        predecessor = predecessor(content, from, to);
      }
      Predecessor stored = predecessor;
      RangeList holes = stored.holes;
      long pos = cell;
      for (Part part : parts) {
        if (holes.nextOutside(pos) < cell + part.from) {
          return false;
        }
        pos = cell + part.to;
      }
      return holes.nextOutside(pos) >= cell + length
          && Objects.equals(found, stored.chunks.get(cell));
    }

    private boolean isReusable(Fingerprint found, int length) throws IOException {
      Place place = reader.locate(found);
      return place != null && place.length() == length && known.isKnown(found);
    }

    /** Checks the chunks at positions with holes, on several threads. */
    void checkHoles() throws IOException {
      try (OrderedWork<Optional<Holes>> work =
          new OrderedWork<>(
              CHECKERS,
              threads -> 4 * threads,
              empty -> empty.ifPresent(holes -> chunks.set(holes.index, holes.chunk)))) {
        for (Holes holes : candidates) {
          work.submit(() -> hasZeros(holes) ? Optional.of(holes) : Optional.empty());
        }
        work.drain();
      }
    }

    private boolean hasZeros(Holes holes) throws IOException {
      byte[] rest = new byte[holes.length];
      reader.readChunk(holes.chunk, 0, rest, 0, holes.length);
      holes.parts.forEach(part -> Arrays.fill(rest, part.from, part.to, (byte) 0));
      return Zeros.isZero(rest, 0, holes.length);
    }
  }
}
