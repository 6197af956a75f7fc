package io.intarsia.library.checkin.match;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.Zeros;
import io.intarsia.bytes.sha256.Sha256Batch;
import io.intarsia.library.checkin.plan.DiskReads;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.workspace.OrderedWork;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.ExecutorService;
import org.jspecify.annotations.Nullable;

/**
 * Compares a disk with a stored disk of the same size. Whole chunks are compared by hash; stored
 * data is read only for partial chunks. Not thread-safe.
 */
public final class DiskMatch {
  private static final int BATCH_BYTES = 1 << 20;

  private final ByteSource disk;
  private final BlockMap map;
  private final ChunkReader reader;
  private final int batchBytes;

  @FunctionalInterface
  private interface DifferenceSink {
    void take(List<StoredRange> different) throws IOException;
  }

  /** Ends a comparison. */
  private static final class DifferentException extends IOException {
    DifferentException() {
      super("the disk contents differ");
    }
  }

  public DiskMatch(ByteSource disk, BlockMap map, ChunkReader reader, int chunkSize) {
    if (disk.size() != map.diskSize()) {
      throw new IllegalArgumentException(disk.size() + " bytes and " + map.diskSize());
    }
    this.disk = disk;
    this.map = map;
    this.reader = reader;
    this.batchBytes = Math.max(BATCH_BYTES, chunkSize);
  }

  /** Compares the first run at or after an offset; a segment without one counts as a match. */
  public boolean matchesAt(long offset) throws IOException {
    List<StoredRange.Run> found = new ArrayList<>(1);
    StoredRanges ranges =
        new StoredRanges(
            reader,
            range -> {
              if (found.isEmpty() && range instanceof StoredRange.Run run && run.end() > offset) {
                found.add(run);
              }
            });
    map.visit(offset, offset + 1, ranges);
    ranges.end();
    if (found.isEmpty()) {
      return true;
    }
    StoredRange.Run first = found.getFirst();
    if (first instanceof StoredRange.Zeros) {
      long start = Math.max(offset, first.disk());
      first = new StoredRange.Zeros(start, Math.min(first.end() - start, BATCH_BYTES));
    }
    return differences(List.of(first), new byte[(int) first.length()], true).isEmpty();
  }

  /** Compares everything on several threads; throws if the stored disk is unreadable. */
  public boolean matches(ExecutorService threads) throws IOException {
    try {
      compare(
          threads,
          0,
          map.diskSize(),
          true,
          different -> {
            if (!different.isEmpty()) {
              throw new DifferentException();
            }
          });
      return true;
    } catch (DifferentException e) {
      return false;
    }
  }

  /**
   * Finds the ranges of {@code [from, to)} that may differ, using several threads. Only maps are
   * read from the store, so a range with a partial chunk may be reported although it is equal.
   *
   * @param from a multiple of {@link BlockMap#SEGMENT_BYTES}; so is {@code to}, except at the end
   *     of the disk
   */
  public RangeList differences(ExecutorService threads, long from, long to) throws IOException {
    RangeList ranges = new RangeList();
    compare(
        threads,
        from,
        to,
        false,
        different -> {
          for (StoredRange range : different) {
            add(range, ranges);
          }
        });
    return ranges;
  }

  private static void add(StoredRange range, RangeList ranges) {
    switch (range) {
      case StoredRange.Run run -> ranges.add(run.disk(), run.end());
      case StoredRange.Parts parts -> {
        for (StoredRange.Piece piece : parts.pieces()) {
          ranges.add(piece.disk(), piece.disk() + piece.length());
        }
      }
    }
  }

  private void compare(
      ExecutorService threads, long from, long to, boolean readsChunks, DifferenceSink sink)
      throws IOException {
    try (Comparison comparison = new Comparison(threads, readsChunks, sink)) {
      StoredRanges ranges = new StoredRanges(reader, comparison::add);
      map.visit(from, to, ranges);
      ranges.end();
      comparison.end();
    }
  }

  /**
   * Returns the ranges that differ, using a buffer that holds them all. Partly used chunks are read
   * only with {@code readsChunks}.
   */
  private List<StoredRange> differences(
      List<StoredRange> ranges, byte[] buffer, boolean readsChunks) throws IOException {
    Iterator<Fingerprint> found = readRuns(ranges, buffer).iterator();
    List<StoredRange> different = new ArrayList<>();
    int at = 0;
    for (StoredRange range : ranges) {
      int length = (int) range.length();
      boolean same =
          switch (range) {
            case StoredRange.Hashed hashed -> found.next().equals(hashed.fingerprint());
            case StoredRange.Zeros _ -> Zeros.isZero(buffer, at, length);
            case StoredRange.Parts parts -> matches(parts, readsChunks);
          };
      if (!same) {
        different.add(range);
      }
      at += length;
    }
    return different;
  }

  /** Reads the runs into the buffer, and returns the fingerprints found for the hashed ones. */
  private List<Fingerprint> readRuns(List<StoredRange> ranges, byte[] buffer) throws IOException {
    DiskReads reads = new DiskReads(disk, buffer);
    Sha256Batch chunks = new Sha256Batch(buffer);
    int at = 0;
    for (StoredRange range : ranges) {
      int length = (int) range.length();
      if (range instanceof StoredRange.Run run) {
        reads.add(run.disk(), at, length);
      }
      if (range instanceof StoredRange.Hashed) {
        chunks.add(at, length);
      }
      at += length;
    }
    reads.finish();
    return reader.fingerprints().ofDigests(chunks.digests());
  }

  /**
   * Compares the pieces of a chunk. The missing parts are usually holes in its file. In that case
   * the chunk can be reassembled and hashed, which is a hundred times faster than reading its
   * frame.
   */
  private boolean matches(StoredRange.Parts parts, boolean readsChunk) throws IOException {
    byte[] found = new byte[parts.chunkLength()];
    for (StoredRange.Piece piece : parts.pieces()) {
      DiskReads.read(disk, piece.disk(), found, piece.from(), piece.length());
    }
    if (reader.fingerprints().ofChunk(found, 0, found.length).equals(parts.chunk())) {
      return true;
    }
    if (!readsChunk) {
      return false;
    }
    byte[] stored = reader.readChunk(parts.chunk());
    for (StoredRange.Piece piece : parts.pieces()) {
      int end = piece.from() + piece.length();
      if (!Arrays.equals(stored, piece.from(), end, found, piece.from(), end)) {
        return false;
      }
    }
    return true;
  }

  /** Submits ranges to the threads in batches, with pooled buffers. */
  private final class Comparison implements AutoCloseable {
    private final boolean readsChunks;
    private final DifferenceSink sink;
    private final OrderedWork<Compared> ahead;
    private final ArrayDeque<byte[]> freeBuffers = new ArrayDeque<>();
    private List<StoredRange> batch = new ArrayList<>();
    private int bytes;

    /** The differing ranges, and the pooled buffer to reuse, if any. */
    private record Compared(List<StoredRange> different, byte @Nullable [] buffer) {}

    Comparison(ExecutorService threads, boolean readsChunks, DifferenceSink sink) {
      this.readsChunks = readsChunks;
      this.sink = sink;
      this.ahead =
          new OrderedWork<>(
              threads, count -> OrderedWork.withBuffers(2 * count + 2, batchBytes), this::take);
    }

    void add(StoredRange range) throws IOException {
      if (range instanceof StoredRange.Zeros zeros) {
        addZeros(zeros.disk(), zeros.end());
      } else {
        addData(range);
      }
    }

    /** Holes need not be read. */
    private void addZeros(long from, long to) throws IOException {
      long pos = disk.nextData(from);
      while (pos < to) {
        long end = Math.min(to, disk.nextHole(pos));
        while (pos < end) {
          long length = Math.min(BATCH_BYTES, end - pos);
          addData(new StoredRange.Zeros(pos, length));
          pos += length;
        }
        pos = disk.nextData(end);
      }
    }

    private void addData(StoredRange range) throws IOException {
      if (bytes + range.length() > batchBytes) {
        submit();
      }
      batch.add(range);
      bytes += (int) range.length();
    }

    void end() throws IOException {
      submit();
      ahead.drain();
    }

    private void submit() throws IOException {
      if (batch.isEmpty()) {
        return;
      }
      ahead.awaitCapacity();
      List<StoredRange> ranges = batch;
      int length = bytes;
      boolean fits = length <= batchBytes; // false for a single chunk of a larger chunk size
      byte[] free = fits ? freeBuffers.poll() : null;
      byte[] buffer = free != null ? free : new byte[fits ? batchBytes : length];
      ahead.submit(
          () -> new Compared(differences(ranges, buffer, readsChunks), fits ? buffer : null));
      batch = new ArrayList<>();
      bytes = 0;
    }

    private void take(Compared compared) throws IOException {
      sink.take(compared.different());
      if (compared.buffer() != null && freeBuffers.size() <= ahead.capacity()) {
        freeBuffers.push(compared.buffer());
      }
    }

    @Override
    public void close() {
      ahead.close();
    }
  }
}
