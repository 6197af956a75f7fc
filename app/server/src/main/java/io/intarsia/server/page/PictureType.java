package io.intarsia.server.page;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The image formats that are safe to show inline, because they have no active content. */
final class PictureType {
  private static final Map<String, String> BY_START =
      Map.of(
          "\u0089PNG\r\n\u001a\n", "image/png",
          "\u00ff\u00d8\u00ff", "image/jpeg",
          "GIF87a", "image/gif",
          "GIF89a", "image/gif");

  private PictureType() {}

  /** Detects the media type from a file's first bytes; null if it is not such a format. */
  static @Nullable String of(byte[] start) {
    String text = new String(start, 0, Math.min(8, start.length), StandardCharsets.ISO_8859_1);
    return BY_START.entrySet().stream()
        .filter(type -> text.startsWith(type.getKey()))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(null);
  }
}
