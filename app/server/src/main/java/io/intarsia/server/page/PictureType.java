package io.intarsia.server.page;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The pictures that pages show: those that are nothing but a picture. */
final class PictureType {
  private static final Map<String, String> BY_START =
      Map.of(
          "\u0089PNG\r\n\u001a\n", "image/png",
          "\u00ff\u00d8\u00ff", "image/jpeg",
          "GIF87a", "image/gif",
          "GIF89a", "image/gif");

  private PictureType() {}

  /** The media type of a file by its first bytes; null if it is no such picture. */
  static @Nullable String of(byte[] start) {
    String text = new String(start, 0, Math.min(8, start.length), StandardCharsets.ISO_8859_1);
    return BY_START.entrySet().stream()
        .filter(type -> text.startsWith(type.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(null);
  }
}
