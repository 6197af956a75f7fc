package io.intarsia.remote.download;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A text with an inline signature (RFC 9580, section 7). Anything outside the signed part is
 * discarded. Both strings hold one byte per character.
 *
 * @param text the signed text in canonical form
 */
record ClearSigned(String text, String signature) {

  /** Returns null if the file has no inline signature. */
  static @Nullable ClearSigned of(byte[] file) {
    List<String> lines =
        new String(file, StandardCharsets.ISO_8859_1).lines().map(String::stripTrailing).toList();
    int begin = lines.indexOf("-----BEGIN PGP SIGNED MESSAGE-----");
    if (begin < 0) {
      return null;
    }
    lines = lines.subList(begin, lines.size());
    int blank = lines.indexOf("");
    int end = lines.indexOf("-----BEGIN PGP SIGNATURE-----");
    if (blank < 0 || end < blank) {
      return null;
    }
    return new ClearSigned(
        lines.subList(blank + 1, end).stream()
            .map(line -> line.startsWith("- ") ? line.substring(2) : line)
            .collect(Collectors.joining("\r\n")),
        String.join("\n", lines.subList(end, lines.size())) + "\n");
  }

  byte[] textBytes() {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  byte[] signatureBytes() {
    return signature.getBytes(StandardCharsets.ISO_8859_1);
  }
}
