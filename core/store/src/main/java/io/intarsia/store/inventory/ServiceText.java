package io.intarsia.store.inventory;

import io.intarsia.store.error.DamagedException;
import io.intarsia.store.frame.TwinCrc;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;

/** The checksums of service files: see docs/internals/formats/service.md. */
public final class ServiceText {
  private static final int CHECKSUM_LENGTH = 17;

  public static final int MAX_BYTES = 16 << 20;
  public static final int MAX_FILE_BYTES = MAX_BYTES + CHECKSUM_LENGTH;

  private ServiceText() {}

  public static byte[] encode(String name, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    if (bytes.length > MAX_BYTES) {
      throw new IllegalStateException(name + " would have " + bytes.length + " bytes");
    }
    byte[] all = Arrays.copyOf(bytes, bytes.length + CHECKSUM_LENGTH);
    byte[] checksum = ("\n" + checksum(bytes, bytes.length)).getBytes(StandardCharsets.US_ASCII);
    System.arraycopy(checksum, 0, all, bytes.length, CHECKSUM_LENGTH);
    return all;
  }

  public static String decode(String key, byte[] all) throws DamagedException {
    int length = all.length - CHECKSUM_LENGTH;
    if (length < 0
        || !new String(all, length, CHECKSUM_LENGTH, StandardCharsets.ISO_8859_1)
            .equals("\n" + checksum(all, length))) {
      throw new DamagedException(key, "checksum mismatch");
    }
    return new String(all, 0, length, StandardCharsets.UTF_8);
  }

  private static String checksum(byte[] bytes, int length) {
    return HexFormat.of().toHexDigits(TwinCrc.of(bytes, 0, length));
  }
}
