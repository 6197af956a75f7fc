package io.intarsia.formats.filesystem.udf;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Derives 16 hexadecimal digits from the volume set identifier, as {@code blkid} does. */
final class VolumeId {
  private static final int DIGITS = 16;

  private VolumeId() {}

  /** The UTF-8 identifier's leading digits, followed by its remaining bytes in hexadecimal. */
  static @Nullable String of(byte[] identifier) {
    if (identifier.length < DIGITS / 2) {
      return null;
    }
    int digits = 0;
    while (digits < Math.min(DIGITS, identifier.length)
        && HexFormat.isHexDigit(identifier[digits])) {
      digits++;
    }
    int kept = digits < DIGITS / 2 ? 0 : digits < DIGITS ? DIGITS / 2 : DIGITS;
    StringBuilder uuid = new StringBuilder(DIGITS);
    uuid.append(new String(identifier, 0, kept, StandardCharsets.US_ASCII));
    for (int i = kept; uuid.length() < DIGITS; i++) {
      HexFormat.of().toHexDigits(uuid, i < identifier.length ? identifier[i] : 0);
    }
    return uuid.toString().toLowerCase(Locale.ROOT);
  }
}
