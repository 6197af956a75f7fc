package io.intarsia.formats.filesystem;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Rules for the names in a directory, as raw bytes. */
public final class EntryNames {
  private EntryNames() {}

  /** Whether a name is {@code .} or {@code ..}. */
  public static boolean isDots(byte[] name) {
    return name.length > 0 && name.length <= 2 && name[0] == '.' && name[name.length - 1] == '.';
  }

  /** Whether a file can have this name: it is not empty or dots, and has no slash or NUL. */
  public static boolean isValid(byte[] name) {
    for (byte b : name) {
      if (b == 0 || b == '/') {
        return false;
      }
    }
    return name.length > 0 && !isDots(name);
  }

  /** The non-empty components of a path. */
  public static List<byte[]> split(byte[] path) {
    List<byte[]> names = new ArrayList<>();
    int start = 0;
    for (int i = 0; i <= path.length; i++) {
      if (i == path.length || path[i] == '/') {
        if (i > start) {
          names.add(Arrays.copyOfRange(path, start, i));
        }
        start = i + 1;
      }
    }
    return names;
  }

  /** An extended attribute's name after its namespace, such as {@code user.}, in ASCII. */
  public static byte[] prefixed(String prefix, byte[] name) {
    byte[] full =
        Arrays.copyOf(prefix.getBytes(StandardCharsets.US_ASCII), prefix.length() + name.length);
    System.arraycopy(name, 0, full, prefix.length(), name.length);
    return full;
  }
}
