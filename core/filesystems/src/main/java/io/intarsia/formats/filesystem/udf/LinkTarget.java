package io.intarsia.formats.filesystem.udf;

import io.intarsia.formats.MalformedException;
import java.io.ByteArrayOutputStream;

/** The target of a symbolic link, which is stored as components of a path. */
final class LinkTarget {
  private static final int HEAD = 4;

  private LinkTarget() {}

  static byte[] read(byte[] components, String where) throws MalformedException {
    ByteArrayOutputStream path = new ByteArrayOutputStream();
    int at = 0;
    while (at + HEAD <= components.length) {
      int kind = components[at];
      int length = components[at + 1] & 0xFF;
      byte[] name =
          switch (kind) {
            case 1, 2 -> new byte[0];
            case 3 -> new byte[] {'.', '.'};
            case 4 -> new byte[] {'.'};
            default ->
                at + HEAD + length > components.length
                    ? null
                    : Text.utf8(components, at + HEAD, length);
          };
      if (name == null) {
        throw new MalformedException(where, "the target of a symbolic link is damaged");
      }
      if (kind == 1 || kind == 2) {
        path.reset();
        path.write('/');
      } else {
        if (path.size() > 0 && !endsWithSlash(path)) {
          path.write('/');
        }
        path.writeBytes(name);
      }
      at += HEAD + length;
    }
    return path.toByteArray();
  }

  /** Only the path {@code /} ends with a slash. */
  private static boolean endsWithSlash(ByteArrayOutputStream path) {
    return path.size() == 1 && path.toByteArray()[0] == '/';
  }
}
