package io.intarsia.formats.filesystem;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.Zeros;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Decodes the UUID and label fields of a superblock as blkid prints them. */
public final class VolumeIds {
  private VolumeIds() {}

  /** The big-endian UUID at an offset, in lower case. */
  public static String uuid(byte[] bytes, int at) {
    return new UUID(BigEndian.i64(bytes, at), BigEndian.i64(bytes, at + Long.BYTES)).toString();
  }

  /** Like {@link #uuid}, but null if it is all zeros. */
  public static @Nullable String optionalUuid(byte[] bytes, int at) {
    return Zeros.isZero(bytes, at, 2 * Long.BYTES) ? null : uuid(bytes, at);
  }

  /** The UTF-8 text from an offset to the first NUL or the end, or null if it is empty. */
  public static @Nullable String label(byte[] bytes, int at) {
    int end = at;
    while (end < bytes.length && bytes[end] != 0) {
      end++;
    }
    return end == at ? null : new String(bytes, at, end - at, StandardCharsets.UTF_8);
  }
}
