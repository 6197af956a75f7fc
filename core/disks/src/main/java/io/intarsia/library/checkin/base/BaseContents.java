package io.intarsia.library.checkin.base;

import io.intarsia.library.checkin.guide.FileGuide;
import io.intarsia.library.checkin.plan.DiskContents;
import io.intarsia.library.checkin.plan.PlanLimits;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.ContentList;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Identifies unchanged files without reading them. If all of a file's bytes are in unchanged
 * ranges, and the stored disk has one complete content in those ranges, that is the file's content.
 * Names and inodes are irrelevant.
 *
 * <p>With keyed fingerprints, {@code files} supplies the SHA-256 of contents.
 */
record BaseContents(
    DiskContents contents,
    UnchangedRanges ranges,
    BasePieces pieces,
    ChunkReader reader,
    FileGuide files) {
  /** Whether the unchanged part of a content is cheap enough to read for its SHA-256. */
  boolean isWorthHashing(int content) throws IOException {
    long[] changed = {0};
    contents.visitClaims(
        content, (_, disk, length) -> changed[0] += ranges.changedBytes(disk, disk + length));
    return PlanLimits.isWorthRereading(contents.size(content) - changed[0], changed[0]);
  }

  /** The id of a content, or null if it must be read. */
  @Nullable ContentId find(int content) throws IOException {
    if (contents.isIndirect(content)) {
      return null;
    }
    Match match = new Match();
    contents.visitClaims(content, match::claim);
    ContentId id = match.content;
    long size = contents.size(content);
    if (id == null || match.differs || match.length != size || sizeOf(id) != size) {
      return null;
    }
    return id.kind() == ContentId.Kind.CHUNK && reader.fingerprints().isKeyed()
        ? files.withSha256(content, id)
        : id;
  }

  private long sizeOf(ContentId id) throws IOException {
    Fingerprint fingerprint = id.requireFingerprint();
    if (id.kind() == ContentId.Kind.LIST) {
      ObjectSource objects = reader::readObject;
      return ContentList.open(objects, fingerprint).size();
    }
    Place place = reader.locate(fingerprint);
    return place == null ? -1 : place.length();
  }

  /** Follows a file through the stored disk as long as its ranges map to a single content. */
  private final class Match implements BlockMap.Visitor {
    private @Nullable ContentId content;
    private long length;
    private boolean differs;

    void claim(long file, long disk, long bytes) throws IOException {
      differs = differs || file != length || !ranges.isSame(disk, disk + bytes);
      if (!differs) {
        pieces.visit(disk, disk + bytes, this);
      }
    }

    @Override
    public void zeros(long diskOffset, long bytes) {
      differs = true;
    }

    @Override
    public void place(long diskOffset, ContentId id, long from, long bytes) {
      differs = differs || from != length || (content != null && !content.equals(id));
      content = id;
      length += bytes;
    }
  }
}
