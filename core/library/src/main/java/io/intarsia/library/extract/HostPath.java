package io.intarsia.library.extract;

import io.intarsia.bytes.ControlCharacters;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;

/** Host paths as raw bytes. */
final class HostPath {
  private HostPath() {}

  /** The bytes of an absolute path. Taken from the URI, which every locale can express. */
  static byte[] bytes(Path path) {
    byte[] uri = path.toAbsolutePath().toUri().getRawPath().getBytes(StandardCharsets.US_ASCII);
    byte[] bytes = new byte[uri.length];
    int length = 0;
    int at = 0;
    while (at < uri.length) {
      boolean escaped = uri[at] == '%';
      bytes[length++] = escaped ? (byte) (digit(uri[at + 1]) << 4 | digit(uri[at + 2])) : uri[at];
      at += escaped ? 3 : 1;
    }
    return Arrays.copyOf(bytes, length);
  }

  private static int digit(byte hexadecimal) {
    return Character.digit(hexadecimal, 16);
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
