package io.intarsia.library.checkin.base;

import io.intarsia.library.checkin.guide.FileGuide;
import io.intarsia.library.checkin.plan.ImagePlan;
import io.intarsia.library.checkin.plan.RemappedRanges;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.ContentList;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stored disks that supply the unchanged data of an incremental check-in. Data that gc has
 * retired or that is found to be damaged is not reused and must be read from the source. Not
 * thread-safe.
 */
public final class BaseDisk {

  /** Whether a new version may refer to a chunk or object. */
  @FunctionalInterface
  public interface Known {
    boolean isKnown(Fingerprint fingerprint) throws IOException;
  }

  private final BaseMaps maps;
  private final @Nullable RemappedRanges remapped;
  private final UnchangedRanges ranges;
  private final BasePieces pieces;
  private final BaseContents contents;
  private final BaseChunks chunks;
  private final Known known;
  private final ChunkReader reader;
  private final boolean rereads;

  /** Takes the maps of the stored disks and the files of their version. */
  public BaseDisk(
      BaseMaps maps,
      UnchangedRanges ranges,
      ImagePlan plan,
      FileGuide files,
      ChunkReader reader,
      Known known,
      int chunkSize,
      boolean rereads) {
    this.maps = maps;
    this.remapped = plan.remapped();
    this.ranges = ranges;
    this.pieces = new BasePieces(maps, reader::readObject);
    this.contents = new BaseContents(plan.contents(), ranges, pieces, reader, files);
    this.chunks = new BaseChunks(plan, files, ranges, pieces, reader, known, chunkSize, rereads);
    this.known = known;
    this.reader = reader;
    this.rereads = rereads;
  }

  /**
   * Whether unchanged bytes are read from the source instead of the store. Nothing proves that they
   * equal the stored ones, so a file's SHA-256 must not stand for any chunk that was not read.
   */
  public boolean rereads() {
    return rereads;
  }

  public ChunkReader reader() {
    return reader;
  }

  /** The unchanged ranges. */
  public UnchangedRanges ranges() {
    return ranges;
  }

  /** The end of the range to query in one step from an offset. */
  public long stepEnd(long offset) {
    return pieces.stepEnd(offset);
  }

  /** The id of a content, or null if it must be read. */
  public @Nullable ContentId content(int content) throws IOException {
    try {
      ContentId id = contents.find(content);
      return id != null && known.isKnown(id.requireFingerprint()) ? id : null;
    } catch (StoreException e) {
      return null;
    }
  }

  /** The chunks of a stored content; null if it has no list, or may not be reused. */
  public @Nullable ContentList list(ContentId id) throws IOException {
    return id.kind() == ContentId.Kind.LIST && known.isKnown(id.requireFingerprint())
        ? ContentList.open(reader::readObject, id.requireFingerprint())
        : null;
  }

  /** Whether to read all of a content, so that it gets a SHA-256 even if parts are unchanged. */
  public boolean isWorthHashing(int content) throws IOException {
    return contents.isWorthHashing(content);
  }

  /** Whether the blocks of an unchanged range can be reused. */
  public boolean hasBlocks(long from, long to) throws IOException {
    boolean[] allKnown = {true};
    try {
      visitBlocks(
          from,
          to,
          (_, content, _, _) ->
              allKnown[0] = allKnown[0] && known.isKnown(content.requireFingerprint()));
      return allKnown[0];
    } catch (StoreException e) {
      return false;
    }
  }

  /** Visits the blocks of an unchanged range; see {@link BasePieces#visitChunks}. */
  public void visitBlocks(long from, long to, BlockMap.Visitor visitor) throws IOException {
    if (remapped == null) {
      pieces.visitChunks(from, to, visitor);
      return;
    }
    for (long pos = from; pos < to; ) {
      long vacated = remapped.vacated().next(pos, to);
      pieces.visit(pos, vacated, visitor);
      pos = Math.min(to, remapped.vacated().nextOutside(vacated));
      pieces.visitChunks(vacated, pos, visitor);
    }
  }

  /** Visits the segments of a range that is within one disk and is aligned to its segments. */
  public void visitSegments(long from, long to, BlockMap.SegmentVisitor visitor)
      throws IOException {
    BaseMaps.Placed disk = maps.at(from);
    disk.map().visitSegments(from - disk.start(), to - disk.start(), visitor);
  }

  /** The next chunks from a chunk boundary in a content; null for each that must be read. */
  public List<@Nullable Fingerprint> chunks(int content, long from) throws IOException {
    try {
      return chunks.find(content, from);
    } catch (StoreException e) {
      return Collections.singletonList(null);
    }
  }
}
