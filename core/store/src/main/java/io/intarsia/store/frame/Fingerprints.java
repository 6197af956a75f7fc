package io.intarsia.store.frame;

import io.intarsia.store.chunk.Fingerprint;
import java.util.ArrayList;
import java.util.List;

/**
 * How a store names chunks and objects: by plain hashes or, in an encrypted store, by keyed ones.
 * Thread-safe.
 */
public interface Fingerprints {
  static Fingerprints plain() {
    return PlainFingerprints.INSTANCE;
  }

  /** Whether fingerprints are keyed, and so do not reveal a chunk's SHA-256. */
  boolean isKeyed();

  /** The fingerprint of the chunk with this SHA-256. */
  Fingerprint ofSha256(Fingerprint sha256);

  /** The fingerprint of the chunk {@code bytes[offset, offset + length)}. */
  default Fingerprint ofChunk(byte[] bytes, int offset, int length) {
    return ofSha256(Fingerprint.ofChunk(bytes, offset, length));
  }

  /** The fingerprints of the chunks with these concatenated SHA-256 digests, in their order. */
  default List<Fingerprint> ofDigests(byte[] digests) {
    List<Fingerprint> fingerprints = new ArrayList<>(digests.length / Fingerprint.LENGTH);
    for (int at = 0; at < digests.length; at += Fingerprint.LENGTH) {
      fingerprints.add(ofSha256(Fingerprint.read(digests, at)));
    }
    return fingerprints;
  }

  /** The fingerprint of the object whose identity is {@code identity[offset, offset + length)}. */
  default Fingerprint ofObject(byte[] identity, int offset, int length) {
    return ofChunk(identity, offset, length).complement();
  }

  /** The anchor of the chunks that begin with this block, which is not all zeros. */
  long anchorOfBlock(byte[] bytes, int offset);

  /** The anchor of a chunk, or {@link Anchor#NONE}. */
  default long anchor(byte[] bytes, int offset, int length) {
    return Anchor.isOf(bytes, offset, length) ? anchorOfBlock(bytes, offset) : Anchor.NONE;
  }
}
