package io.intarsia.library.transfer;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.library.manifest.ContentList;
import io.intarsia.library.manifest.ContentWriter;
import io.intarsia.library.view.ContentBytes;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Computes the SHA-256 of files for one call of a receiver. An object's name does not cover that
 * hash, so a sender could forge it for every image that has the file. Thread-safe.
 */
final class FileHashes {
  /** A few bytes of objects can describe terabytes of holes or repeated chunks. */
  private static final long MAX_BYTES = 8L << 30;

  private final SharedNames names;
  private final AtomicLong hashedBytes = new AtomicLong();

  FileHashes(SharedNames names) {
    this.names = names;
  }

  /** The hash of a content whose chunks are readable; empty if it is too large, or damaged. */
  byte[] of(StoredObject content) throws IOException {
    try {
      ContentList list = ContentList.open(_ -> content, content.fingerprint());
      if (content.objectRefs().isEmpty()
          && list.size() <= (long) ContentWriter.CHUNKS_PER_PART * list.chunkSize()
          && hashedBytes.addAndGet(list.size()) <= MAX_BYTES) {
        return hash(list);
      }
    } catch (StoreException e) {
      DebugLog.ignored("cannot hash a received file", e);
    }
    return new byte[0];
  }

  private byte[] hash(ContentList list) throws IOException {
    MessageDigest digest = MessageDigests.sha256();
    ContentBytes.Visitor out =
        ContentBytes.writingTo(new DigestOutputStream(OutputStream.nullOutputStream(), digest));
    list.visit(
        0,
        list.size(),
        new ContentList.Visitor() {
          @Override
          public void chunk(long offset, int length, Fingerprint name) throws IOException {
            byte[] chunk = names.chunk(name);
            if (chunk.length != length) {
              throw new InvalidObjectException("chunk length mismatch in a file");
            }
            out.bytes(chunk);
          }

          @Override
          public void hole(long offset, long length) throws IOException {
            out.zeros(length);
          }
        });
    return digest.digest();
  }
}
