package io.intarsia.library.checkin.match;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.ContentList;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Converts a block map's pieces to ranges in disk order. Consecutive pieces of one chunk, which
 * segments and extents may have split, are merged so that a contiguous chunk is one run. Not
 * thread-safe.
 */
final class StoredRanges implements BlockMap.Visitor {
  private final ChunkReader reader;
  private final IoConsumer<StoredRange> sink;
  private long covered;
  private @Nullable Fingerprint listId;
  private @Nullable ContentList list;
  private @Nullable Fingerprint chunk;
  private final List<StoredRange.Piece> pieces = new ArrayList<>();

  StoredRanges(ChunkReader reader, IoConsumer<StoredRange> sink) {
    this.reader = reader;
    this.sink = sink;
  }

  /**
   * Flushes the last range. The visitor methods throw the same exceptions.
   *
   * @throws MissingChunkException if the chunk is not in the store
   * @throws InvalidObjectException if a piece does not fit its chunk
   */
  void end() throws IOException {
    Fingerprint ended = chunk;
    if (ended == null) {
      return;
    }
    Place place = reader.require(ended);
    StoredRange.Piece first = pieces.getFirst();
    StoredRange.Piece last = pieces.getLast();
    if (last.from() + last.length() > place.length()) {
      throw new InvalidObjectException(
          "a block map refers to bytes past the end of chunk " + ended);
    }
    sink.accept(
        first.length() == place.length()
            ? new StoredRange.Hashed(first.disk(), first.length(), ended)
            : new StoredRange.Parts(ended, place.length(), pieces));
    pieces.clear();
    chunk = null;
  }

  @Override
  public void zeros(long diskOffset, long length) throws IOException {
    end();
    long start = Math.max(diskOffset, covered);
    if (start < diskOffset + length) {
      sink.accept(new StoredRange.Zeros(start, diskOffset + length - start));
    }
  }

  /**
   * The chunks of a cell's pieces must exist but are not read: their data was compared when the
   * cell was stored.
   */
  @Override
  public void cell(long diskOffset, long length, Fingerprint fingerprint) throws IOException {
    end();
    if (diskOffset < covered || length == 0) {
      throw new InvalidObjectException("a block map has a nested or empty entry");
    }
    sink.accept(new StoredRange.Hashed(diskOffset, length, fingerprint));
    covered = diskOffset + length;
  }

  @Override
  public void place(long diskOffset, ContentId content, long from, long length) throws IOException {
    Fingerprint id = content.requireFingerprint();
    if (content.kind() == ContentId.Kind.CHUNK) {
      long skipped = Math.clamp(covered - diskOffset, 0, length);
      if (skipped == length) {
        reader.require(id);
        return;
      }
      chunk(diskOffset + skipped, id, from + skipped, length - skipped);
      return;
    }
    list(id).visitPieces(from, from + length, new Shifted(diskOffset - from));
  }

  private ContentList list(Fingerprint id) throws IOException {
    ContentList known = list;
    if (known == null || listId == null || !listId.equals(id)) {
      known = ContentList.open(reader::readObject, id);
      list = known;
      listId = id;
    }
    return known;
  }

  private void chunk(long disk, Fingerprint fingerprint, long from, long length)
      throws IOException {
    StoredRange.Piece piece = new StoredRange.Piece(disk, (int) from, (int) length);
    if (chunk != null && chunk.equals(fingerprint)) {
      StoredRange.Piece last = pieces.getLast();
      if (last.from() + last.length() == from && last.disk() + last.length() == disk) {
        pieces.removeLast();
        piece = new StoredRange.Piece(last.disk(), last.from(), last.length() + piece.length());
      } else if (last.from() + last.length() > from) {
        end();
      }
    } else {
      end();
    }
    chunk = fingerprint;
    pieces.add(piece);
  }

  /** Maps the pieces of a content to disk offsets. */
  private final class Shifted implements ContentList.PieceVisitor {
    private final long shift;

    /** The shift converts content offsets to disk offsets. */
    Shifted(long shift) {
      this.shift = shift;
    }

    @Override
    public void piece(long offset, Fingerprint fingerprint, int from, int length)
        throws IOException {
      chunk(offset + shift, fingerprint, from, length);
    }

    @Override
    public void hole(long offset, long length) throws IOException {
      zeros(offset + shift, length);
    }
  }
}
