package io.intarsia.store.pack;

import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.chunk.Fingerprint;
import java.util.ArrayList;
import java.util.List;

/**
 * A frame's entry in the table of contents.
 *
 * @param plainLength the sum of the chunk lengths
 * @param codec {@link PackLayout#STORED}, {@link PackLayout#ZSTD} or {@link PackLayout#PREFIXED}
 * @param checksum {@link io.intarsia.store.frame.TwinCrc} of the stored bytes
 * @param fingerprints of the chunks, 32 bytes each
 * @param anchors of the chunks; {@link io.intarsia.store.frame.Anchor#NONE} for objects
 */
public record PackFrame(
    int storedLength,
    int plainLength,
    byte codec,
    long checksum,
    int[] chunkLengths,
    byte[] fingerprints,
    long[] anchors) {

  public int chunkCount() {
    return chunkLengths.length;
  }

  public Fingerprint fingerprint(int chunk) {
    return Fingerprint.read(fingerprints, chunk * Fingerprint.LENGTH);
  }

  /** A chunk or object, with its offset in the plain frame. */
  public record Chunk(Fingerprint fingerprint, int offset, int length, long anchor) {}

  public List<Chunk> chunks() {
    List<Chunk> chunks = new ArrayList<>(chunkCount());
    int offset = 0;
    for (int i = 0; i < chunkCount(); i++) {
      chunks.add(new Chunk(fingerprint(i), offset, chunkLengths[i], anchors[i]));
      offset += chunkLengths[i];
    }
    return chunks;
  }

  /** The location of this frame, if its stored bytes begin at {@code offset} in a pack. */
  public FrameId at(PackId pack, long offset) {
    return new FrameId(pack, offset, storedLength, plainLength, codec, checksum);
  }

  /** Whether the frame consists of one full chunk. */
  public boolean isSmall(int chunkSize) {
    return chunkCount() == 1 && plainLength == chunkSize;
  }
}
