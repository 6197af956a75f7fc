package io.intarsia.backup.take;

import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The names of one store's checkpoints and in-memory bitmaps. Each name is random, so it identifies
 * one moment of one VM.
 */
record BitmapNames(String storeId) {
  String newCheckpoint() {
    return "intarsia-"
        + storeId
        + "-"
        + HexFormat.of().toHexDigits(new SecureRandom().nextLong(), 12);
  }

  String newBitmap() {
    return newCheckpoint() + "-mem";
  }

  boolean isCheckpoint(String name) {
    return name.matches(Pattern.quote("intarsia-" + storeId + "-") + "[0-9a-f]{12}");
  }

  boolean isBitmap(String name) {
    return name.endsWith("-mem") && isCheckpoint(name.substring(0, name.length() - 4));
  }
}
