package io.intarsia.library.manifest;

import io.intarsia.bytes.RangeList;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Maps the offsets of a stored disk to the locations of its data. Thread-safe. */
public final class BlockMap {
  /** Disk bytes that one segment covers. */
  public static final long SEGMENT_BYTES = 4L << 20;

  static final int SEGMENTS_PER_NODE = 1024;
  public static final long NODE_BYTES = SEGMENT_BYTES * SEGMENTS_PER_NODE;

  /** Larger disks cannot be stored. */
  public static final long MAX_DISK_BYTES = 1L << 50;

  private static final long MAX_CHUNK = 4L << 20;
  private static final long MAX_FROM = Long.MAX_VALUE - SEGMENT_BYTES;

  /** Used in place of a content kind; {@link ContentId.Kind#UNKNOWN} never occurs in a map. */
  static final int ZEROS = 0;

  /** Marks a cell, in place of a content kind. */
  static final int CELL = 4;

  private final ObjectSource objects;
  private final long diskSize;
  private final List<@Nullable Fingerprint> nodes;

  /** Most callers visit one segment at a time, and each visit needs its node. */
  private volatile @Nullable DecodedNode latest;

  private record DecodedNode(int number, @Nullable Fingerprint[] segments) {}

  public BlockMap(ObjectSource objects, long diskSize, List<@Nullable Fingerprint> nodes) {
    this.objects = objects;
    this.diskSize = diskSize;
    this.nodes = nodes;
  }

  static int nodeCount(long diskSize) {
    return (int) ((diskSize + NODE_BYTES - 1) / NODE_BYTES);
  }

  public long diskSize() {
    return diskSize;
  }

  /**
   * The first offset at or after the given one that is not in an all-zero node; at most the disk
   * size.
   */
  public long nextStored(long offset) {
    long pos = offset;
    while (pos < diskSize && nodes.get((int) (pos / NODE_BYTES)) == null) {
      pos = (pos / NODE_BYTES + 1) * NODE_BYTES;
    }
    return Math.min(pos, diskSize);
  }

  /** The first offset at or after the given one that is not in an all-zero segment. */
  public long nextStoredSegment(long offset) throws IOException {
    long pos = nextStored(offset);
    while (pos < diskSize) {
      @Nullable Fingerprint[] segments = sharedSegments((int) (pos / NODE_BYTES));
      for (int i = indexInNode(pos); i < segments.length; i++) {
        if (segments[i] != null) {
          return pos;
        }
        pos += SEGMENT_BYTES - pos % SEGMENT_BYTES;
      }
      pos = nextStored(pos);
    }
    return diskSize;
  }

  /** The segment object that covers an offset of the disk; null if the segment is all zeros. */
  public @Nullable Fingerprint segmentAt(long offset) throws IOException {
    return sharedSegments((int) (offset / NODE_BYTES))[indexInNode(offset)];
  }

  private static int indexInNode(long offset) {
    return (int) (offset % NODE_BYTES / SEGMENT_BYTES);
  }

  /** The segment objects of a node (from 0), null where all zeros; none past the disk's end. */
  public @Nullable Fingerprint[] segments(int number) throws IOException {
    long bytes = Math.clamp(diskSize - number * NODE_BYTES, 0, NODE_BYTES);
    @Nullable Fingerprint[] segments =
        new @Nullable Fingerprint[(int) Math.ceilDiv(bytes, SEGMENT_BYTES)];
    Fingerprint node = node(number);
    if (node != null) {
      StoredObject object = objects.get(node);
      BodyReader body = References.open(object, Kinds.BLOCK_MAP_NODE);
      for (int i = 0; i < segments.length; i++) {
        segments[i] = References.optionalObject(body, object);
      }
    }
    return segments;
  }

  /** Like {@link #segments}, but the caller must not modify the array. */
  private @Nullable Fingerprint[] sharedSegments(int number) throws IOException {
    DecodedNode decoded = latest;
    if (decoded == null || decoded.number() != number) {
      decoded = new DecodedNode(number, segments(number));
      latest = decoded;
    }
    return decoded.segments();
  }

  /** The object of a node; null for one that is all zeros, or past the end of the disk. */
  @Nullable Fingerprint node(int number) {
    return number < nodes.size() ? nodes.get(number) : null;
  }

  /** Visits the chunks and holes of a content in {@code [from, to)}. */
  void visitContent(ContentId content, long from, long to, ContentList.PieceVisitor visitor)
      throws IOException {
    if (content.kind() == ContentId.Kind.CHUNK) {
      visitor.piece(from, content.requireFingerprint(), (int) from, (int) (to - from));
    } else {
      ContentList.open(objects, content.requireFingerprint()).visitPieces(from, to, visitor);
    }
  }

  /** Receives pieces in order of disk offset. */
  public interface Visitor {
    default void zeros(long diskOffset, long length) throws IOException {}

    /** A piece at offset {@code from} of a content of kind CHUNK or LIST. */
    void place(long diskOffset, ContentId content, long from, long length) throws IOException;

    /** Gives the fingerprint that the next {@code length} bytes would have as one chunk. */
    default void cell(long diskOffset, long length, Fingerprint fingerprint) throws IOException {}
  }

  /**
   * Visits all pieces of the segments that {@code [from, to)} touches; long runs of zero segments
   * come as one piece.
   *
   * @throws InvalidObjectException when a segment does not cover its range exactly
   */
  public void visit(long from, long to, Visitor visitor) throws IOException {
    long pos = from - from % SEGMENT_BYTES;
    long end = Math.min(to, diskSize);
    while (pos < end) {
      int node = (int) (pos / NODE_BYTES);
      long nodeEnd = Math.min(diskSize, (node + 1L) * NODE_BYTES);
      if (nodes.get(node) == null) {
        visitor.zeros(pos, nodeEnd - pos);
      } else {
        visitNode(sharedSegments(node), pos, Math.min(end, nodeEnd), visitor);
      }
      pos = nodeEnd;
    }
  }

  /** Receives the pieces of a disk that are stored in chunks, in disk order. */
  public interface ChunkVisitor {
    /** A piece of the disk, at offset {@code from} in a chunk. */
    void chunk(long diskOffset, Fingerprint chunk, int from, int length) throws IOException;
  }

  /**
   * Visits the chunks of all segments that {@code [from, to)} touches. Contents are resolved to
   * their chunks, and zeros are skipped.
   */
  public void visitChunks(long from, long to, ChunkVisitor visitor) throws IOException {
    visit(from, to, resolving(visitor));
  }

  /** Resolves offsets in contents to offsets in chunks. */
  private Visitor resolving(ChunkVisitor visitor) {
    return (disk, content, from, length) ->
        visitContent(
            content,
            from,
            from + length,
            (at, chunk, inChunk, count) -> visitor.chunk(disk + at - from, chunk, inChunk, count));
  }

  /** Visits the parts of chunks within the ranges. Other contents are not opened. */
  public void visitChunks(RangeList ranges, ChunkVisitor visitor) throws IOException {
    Visitor resolver =
        resolving((disk, chunk, from, length) ->
            ranges.visit(
                disk,
                disk + length,
                (start, end) ->
                    visitor.chunk(start, chunk, from + (int) (start - disk), (int) (end - start))));
    Visitor inRanges =
        (disk, content, from, length) -> {
          if (ranges.overlaps(disk, disk + length)) {
            resolver.place(disk, content, from, length);
          }
        };
    ranges.widened(SEGMENT_BYTES).visit(0, diskSize, (from, to) -> visit(from, to, inRanges));
  }

  private void visitNode(@Nullable Fingerprint[] segments, long from, long to, Visitor visitor)
      throws IOException {
    for (long pos = from; pos < to; pos += SEGMENT_BYTES) {
      Fingerprint segment = segments[indexInNode(pos)];
      long segmentEnd = Math.min(diskSize, pos + SEGMENT_BYTES);
      if (segment == null) {
        visitor.zeros(pos, segmentEnd - pos);
      } else {
        visitSegment(objects.get(segment), pos, segmentEnd, visitor);
      }
    }
  }

  @FunctionalInterface
  public interface SegmentVisitor {
    /** Receives a segment's fingerprint; null if it is all zeros. */
    void segment(@Nullable Fingerprint object) throws IOException;
  }

  /** Visits the segments that begin in {@code [from, to)}; both are multiples of their size. */
  public void visitSegments(long from, long to, SegmentVisitor visitor) throws IOException {
    for (long pos = from; pos < Math.min(to, diskSize); ) {
      @Nullable Fingerprint[] segments = sharedSegments((int) (pos / NODE_BYTES));
      for (int i = indexInNode(pos); i < segments.length && pos < to; i++, pos += SEGMENT_BYTES) {
        visitor.segment(segments[i]);
      }
    }
  }

  /** Bytes of a range of whole segments that are not zeros. */
  public long mappedBytes(long from, long to) throws IOException {
    long[] mapped = {0};
    visit(from, to, (_, _, _, length) -> mapped[0] += length);
    return mapped[0];
  }

  private static void visitSegment(StoredObject segment, long start, long end, Visitor visitor)
      throws IOException {
    BodyReader body = References.open(segment, Kinds.BLOCK_MAP_SEGMENT);
    long pos = start;
    while (body.remaining() > 0) {
      int kind = body.u8();
      if (kind == CELL) {
        long cell = body.varint(end - pos);
        visitor.cell(pos, cell, Fingerprint.read(body.raw(Fingerprint.LENGTH), 0));
        continue;
      }
      ContentId content = ContentId.read(kind, body, segment);
      long length;
      if (content.kind() == ContentId.Kind.UNKNOWN) {
        length = body.varint(end - pos);
        visitor.zeros(pos, length);
      } else {
        if (content.kind() == ContentId.Kind.EMPTY) {
          throw new InvalidObjectException("a segment of a block map is empty");
        }
        long from = body.varint(content.kind() == ContentId.Kind.CHUNK ? MAX_CHUNK : MAX_FROM);
        length = body.varint(end - pos);
        visitor.place(pos, content, from, length);
      }
      pos += length;
    }
    if (pos != end) {
      throw new InvalidObjectException(
          "a segment of a block map has an invalid length: " + (pos - start));
    }
  }
}
