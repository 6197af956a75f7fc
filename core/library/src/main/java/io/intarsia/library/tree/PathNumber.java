package io.intarsia.library.tree;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Numbers paths with a 64-bit hash of their components, so that a path has the same number in every
 * mount.
 */
public final class PathNumber {
  /** The number of {@code /}. */
  public static final long ROOT = 1;

  private PathNumber() {}

  /** The number of a name in a directory. */
  public static long child(long directory, byte[] name) {
    long number = mix(directory + name.length);
    for (int i = 0; i < name.length; i += Long.BYTES) {
      long word = 0;
      for (int j = i; j < Math.min(name.length, i + Long.BYTES); j++) {
        word = word << Byte.SIZE | (name[j] & 0xFF);
      }
      number = mix(number ^ word);
    }
    return number;
  }

  /** The number of an absolute path. */
  static long of(byte[] path) {
    long number = ROOT;
    for (byte[] name : names(path)) {
      number = child(number, name);
    }
    return number;
  }

  /** The names on the way of an absolute path. */
  static List<byte[]> names(byte[] path) {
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

  /** Spreads each bit over all; no two numbers have the same result. */
  public static long mix(long number) {
    long mixed = (number ^ (number >>> 32)) * 0xD6E8FEB86659FD93L;
    mixed = (mixed ^ (mixed >>> 32)) * 0xD6E8FEB86659FD93L;
    return mixed ^ (mixed >>> 32);
  }
}
