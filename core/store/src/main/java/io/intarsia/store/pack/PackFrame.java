package io.intarsia.store.pack;

import io.intarsia.store.chunk.Fingerprint;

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

  /** Whether the frame consists of one full chunk. */
  public boolean isSmall(int chunkSize) {
    return chunkCount() == 1 && plainLength == chunkSize;
  }
}
