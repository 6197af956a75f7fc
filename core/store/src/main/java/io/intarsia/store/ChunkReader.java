package io.intarsia.store;

import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.MissingChunkException;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads chunks and objects. Thread-safe. Every method throws {@link
 * io.intarsia.store.error.DamagedException} when the bytes read are not those written.
 */
public interface ChunkReader {
  Fingerprints fingerprints();

  /** Returns null if the store does not have the chunk or object. */
  @Nullable Place locate(Fingerprint fingerprint) throws IOException;

  /** Like {@link #locate}, but throws {@link MissingChunkException} instead of returning null. */
  default Place require(Fingerprint fingerprint) throws IOException {
    Place place = locate(fingerprint);
    if (place == null) {
      throw new MissingChunkException(fingerprint);
    }
    return place;
  }

  /** The plain bytes of a frame, its checksum verified; not cached. */
  default byte[] readFrame(FrameId frame) throws IOException {
    byte[] plain = new byte[frame.plainLength()];
    readFrame(frame, plain);
    return plain;
  }

  /** Reads into a buffer of at least {@link FrameId#plainLength} bytes; returns the length. */
  int readFrame(FrameId frame, byte[] into) throws IOException;

  /**
   * Reads a chunk from another frame than the one in which reading it has failed.
   *
   * @throws DamagedException the {@code failure}, unless another pack has an intact copy
   */
  default byte[] readOtherCopy(Fingerprint chunk, FrameId failed, DamagedException failure)
      throws IOException {
    throw failure;
  }

  /**
   * The plain bytes of a chunk, through a bounded cache of plain frames. The frame's checksum is
   * verified, the fingerprint is not.
   *
   * @throws MissingChunkException if the store does not have it
   */
  byte[] readChunk(Fingerprint fingerprint) throws IOException;

  /** Like {@link #readChunk}, but copies the range at {@code from}, which must be in the chunk. */
  void readChunk(Fingerprint fingerprint, int from, byte[] into, int offset, int length)
      throws IOException;

  /** The same into the rest of a buffer, whose position stays. */
  default void readChunk(Fingerprint fingerprint, int from, ByteBuffer into) throws IOException {
    byte[] bytes = new byte[into.remaining()];
    readChunk(fingerprint, from, bytes, 0, bytes.length);
    into.put(into.position(), bytes);
  }

  /** Whether fetching a frame may mean downloading it. */
  default boolean isRemote() {
    return false;
  }

  /**
   * Brings the stored bytes of frames and their delta bases into the page cache, or into the
   * download cache if the store is remote.
   *
   * @param isTrace whether the frames are a boot's, which does not need their neighbors
   * @param proceed asked before each request; it may wait, and cancels the rest by returning false
   */
  default void fetch(Set<FrameId> frames, boolean isTrace, BooleanSupplier proceed)
      throws IOException {}

  /** Decodes the frame of a chunk that will be read soon, unless it is cached or being decoded. */
  default void decode(Fingerprint chunk) throws IOException {}

  /** Decodes a chunk's frame only if the read cache takes it; false if it does not. */
  default boolean decodeToReadCache(Fingerprint chunk) throws IOException {
    return false;
  }

  /** Records that a frame has a valid checksum but the wrong contents. */
  default void reportDamage(FrameId frame) throws IOException {}

  /**
   * An object, its fingerprint verified.
   *
   * @throws MissingChunkException if the store does not have it
   */
  StoredObject readObject(Fingerprint fingerprint) throws IOException;
}
