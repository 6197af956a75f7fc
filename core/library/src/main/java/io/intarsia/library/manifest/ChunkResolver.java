package io.intarsia.library.manifest;

import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;

/** Resolves offsets in contents to offsets in chunks. */
record ChunkResolver(ObjectSource objects, BlockMap.ChunkVisitor visitor)
    implements BlockMap.Visitor {
  @Override
  public void zeros(long diskOffset, long length) {}

  @Override
  public void place(long diskOffset, ContentId content, long from, long length) throws IOException {
    if (content.kind() == ContentId.Kind.CHUNK) {
      visitor.chunk(diskOffset, content.requireFingerprint(), (int) from, (int) length);
      return;
    }
    ContentList.open(objects, content.requireFingerprint())
        .visitPieces(
            from,
            from + length,
            new ContentList.PieceVisitor() {
              @Override
              public void piece(long offset, Fingerprint chunk, int inChunk, int pieceLength)
                  throws IOException {
                visitor.chunk(diskOffset + (offset - from), chunk, inChunk, pieceLength);
              }

              @Override
              public void hole(long offset, long holeLength) {}
            });
  }
}
