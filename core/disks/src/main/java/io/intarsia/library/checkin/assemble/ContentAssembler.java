package io.intarsia.library.checkin.assemble;

import io.intarsia.bytes.OutOfRangeException;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.library.checkin.chunk.Piece;
import io.intarsia.library.checkin.guide.FileGuide;
import io.intarsia.library.checkin.plan.DiskContents;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.ContentWriter;
import io.intarsia.library.manifest.SmallFrames;
import io.intarsia.store.Inserter;
import io.intarsia.store.SimilarChunk;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.insert.Pipeline.Framing;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Stores the chunks of contents and creates their objects, one whole content at a time. */
final class ContentAssembler {
  private final Inserter inserter;
  private final ObjectQueue objects;
  private final DiskContents contents;
  private final FileGuide guide;
  private final int chunkSize;
  private final ContentIds ids;
  private final ContentDigest digest;
  private @Nullable ContentWriter writer;
  private boolean inSmallFrames;
  private long newBytes;

  ContentAssembler(
      Inserter inserter,
      ObjectQueue objects,
      DiskContents contents,
      FileGuide guide,
      int chunkSize,
      ContentDigest digest) {
    this.inserter = inserter;
    this.objects = objects;
    this.contents = contents;
    this.guide = guide;
    this.chunkSize = chunkSize;
    this.ids = new ContentIds(contents.count());
    this.digest = digest;
    for (int i = 0; i < contents.count(); i++) {
      if (contents.size(i) == 0) {
        ids.set(i, ContentId.EMPTY);
      }
    }
  }

  ContentIds ids() {
    return ids;
  }

  /** The uncompressed size of the new chunks. */
  long newBytes() {
    return newBytes;
  }

  /** Adds a content that is already stored. */
  void known(int content, ContentId id) {
    ids.set(content, id);
  }

  /** Adds the next pieces of a content. An unreadable content gets the ID {@code UNKNOWN}. */
  void pieces(int content, List<Piece> pieces, byte[] buffer) throws IOException {
    if (contents.failure(content) != null) {
      writer = null;
      ids.set(content, ContentId.UNKNOWN);
      return;
    }
    try {
      take(content, pieces, buffer);
    } catch (MalformedException | UnsupportedException | OutOfRangeException e) {
      // The digest of a content that is read through its file system catches up by reading again.
      contents.fail(content, e);
      writer = null;
    }
  }

  private void take(int content, List<Piece> pieces, byte[] buffer) throws IOException {
    long size = contents.size(content);
    Fingerprint firstChunk = pieces.getFirst().fingerprint();
    if (writer == null) {
      Piece first = pieces.getFirst();
      inSmallFrames =
          SmallFrames.suitSize(size, chunkSize)
              && (firstChunk == null
                  || !first.isRead()
                  || SmallFrames.suitStart(buffer, first.bufferOffset()));
    }
    if (size <= chunkSize && firstChunk != null) {
      put(content, firstChunk, pieces.getFirst(), buffer);
      ids.set(content, ContentId.ofChunk(firstChunk, pieces.getFirst().sha256()));
      return;
    }
    ContentWriter current = writer;
    if (current == null) {
      current = new ContentWriter(objects::put, chunkSize, size);
      digest.begin(content);
    }
    for (Piece piece : pieces) {
      Fingerprint chunk = piece.fingerprint();
      if (chunk == null) {
        current.hole(piece.length());
        digest.hole(piece.offset(), piece.length());
      } else if (!piece.isRead()) {
        current.chunk(chunk);
        digest.abandon();
      } else {
        boolean isNew = put(content, chunk, piece, buffer);
        current.chunk(chunk);
        digest.chunk(piece.offset(), buffer, piece.bufferOffset(), piece.chunkLength(), isNew);
      }
    }
    boolean complete = current.position() == size;
    if (complete) {
      ids.set(content, finish(current));
    }
    writer = complete ? null : current;
  }

  private boolean put(int content, Fingerprint chunk, Piece piece, byte[] buffer)
      throws IOException {
    int length = piece.chunkLength();
    boolean isNew =
        inserter.putChunk(
            chunk,
            buffer,
            piece.bufferOffset(),
            length,
            () -> resembled(content, piece.offset()),
            inSmallFrames ? Framing.ALONE : Framing.SHARED);
    newBytes += isNew ? length : 0;
    return isNew;
  }

  private @Nullable SimilarChunk resembled(int content, long offset) throws IOException {
    Fingerprint similar = guide.resembled(content, offset);
    return similar == null ? null : new SimilarChunk(similar, contents.size(content) - offset);
  }

  private ContentId finish(ContentWriter content) throws IOException {
    StoredObject object = content.finish();
    Fingerprint fingerprint = inserter.fingerprint(object);
    ContentId id = ContentId.ofList(fingerprint);
    if (objects.reference(fingerprint)) {
      digest.finishStored(id);
    } else {
      objects.add(fingerprint, object, digest.finish());
    }
    return id;
  }
}
