package io.intarsia.live.overlay;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.store.frame.TwinCrc;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * The header of a layer's bitmap. Specified in docs/internals/formats/overlay.md.
 *
 * @param size of the disk in bytes
 * @param epoch of the data key behind the layer's key; 1 without encryption
 * @param keyCheck see {@link LayerKeys#check}
 */
record LayerHeader(long size, boolean isEncrypted, int epoch, long keyCheck) {
  private static final byte[] MAGIC = "INTLAYR\n".getBytes(StandardCharsets.US_ASCII);
  private static final int VERSION = 2;
  private static final int ROTATED_VERSION = 3;
  private static final int AES_XTS_256 = 1;
  private static final int CIPHER = 10;
  private static final int EPOCH = 12;
  private static final int SIZE = 16;
  private static final int CHECKED_BYTES = 24;
  private static final int KEY_CHECK = 32;
  private static final int LENGTH = 40;

  static LayerHeader of(long size, LayerKeys keys, int epoch) throws IOException {
    return new LayerHeader(size, !keys.areEmpty(), epoch, keys.check(epoch));
  }

  /** Needs neither the key nor write permission. */
  static LayerHeader read(Path layer) throws IOException {
    byte[] header;
    try (InputStream file = Files.newInputStream(Layer.bitmap(layer))) {
      header = file.readNBytes(LENGTH);
    }
    boolean isValid =
        header.length == LENGTH
            && Arrays.equals(header, 0, MAGIC.length, MAGIC, 0, MAGIC.length)
            && LittleEndian.i64(header, CHECKED_BYTES) == TwinCrc.of(header, 0, CHECKED_BYTES);
    if (!isValid) {
      throw new IOException(Layer.bitmap(layer) + " is damaged: invalid header");
    }
    int version = LittleEndian.u16(header, MAGIC.length);
    if (version > ROTATED_VERSION) {
      throw new IOException(layer + " was written by a newer Intarsia release");
    }
    boolean isRotated = version == ROTATED_VERSION;
    return new LayerHeader(
        LittleEndian.i64(header, SIZE),
        LittleEndian.u16(header, CIPHER) != 0,
        isRotated ? LittleEndian.i32(header, EPOCH) : 1,
        isRotated ? LittleEndian.i64(header, KEY_CHECK) : 0);
  }

  LayerHeader withSize(long otherSize) {
    return new LayerHeader(otherSize, isEncrypted, epoch, keyCheck);
  }

  byte[] encode() {
    byte[] header = Arrays.copyOf(MAGIC, Layer.BLOCK);
    LittleEndian.put16(header, MAGIC.length, epoch == 1 ? VERSION : ROTATED_VERSION);
    LittleEndian.put16(header, CIPHER, isEncrypted ? AES_XTS_256 : 0);
    LittleEndian.put32(header, EPOCH, epoch == 1 ? 0 : epoch);
    LittleEndian.put64(header, SIZE, size);
    LittleEndian.put64(header, CHECKED_BYTES, TwinCrc.of(header, 0, CHECKED_BYTES));
    LittleEndian.put64(header, KEY_CHECK, keyCheck);
    return header;
  }
}
