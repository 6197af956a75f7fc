package io.intarsia.library.extract;

import io.intarsia.bytes.text.ControlCharacters;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;

/** Host paths as raw bytes. */
final class HostPath {
  private HostPath() {}

  /** The bytes of an absolute path. Taken from the URI, which every locale can express. */
  static byte[] bytes(Path path) {
    String uri = path.toAbsolutePath().toUri().getRawPath().replace("+", "%2B");
    return URLDecoder.decode(uri, StandardCharsets.ISO_8859_1)
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  static boolean hasZero(byte[] bytes) {
    for (byte b : bytes) {
      if (b == 0) {
        return true;
      }
    }
    return false;
  }

  /** The part of an absolute path after its last slash. */
  static byte[] lastName(byte[] path) {
    int slash = path.length - 1;
    while (path[slash] != '/') {
      slash--;
    }
    return Arrays.copyOfRange(path, slash + 1, path.length);
  }

  /** The part of an absolute path before its last name, without a slash at its end. */
  static byte[] parent(byte[] path, byte[] name) {
    return Arrays.copyOf(path, path.length - name.length - 1);
  }

  /** Converts a path for display, replacing invalid and control characters with {@code ?}. */
  static String text(byte[] path) {
    StringBuilder text = new StringBuilder(new String(path, StandardCharsets.UTF_8));
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (ControlCharacters.has(c) || c == '\uFFFD') {
        text.setCharAt(i, '?');
      }
    }
    return text.toString();
  }
}
