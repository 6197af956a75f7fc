package io.intarsia.formats.filesystem.reiserfs;

import static io.intarsia.bytes.LittleEndian.i32;
import static io.intarsia.bytes.LittleEndian.i64;
import static io.intarsia.bytes.LittleEndian.u32;

/**
 * The sort key of the tree.
 *
 * @param object the inode number: the ID of the directory in which the file was created, and its
 *     own ID in the lower 32 bits
 * @param offset the 1-based offset in a file, the name hash in a directory, or 0 for stat data
 */
record Key(long object, long offset, Type type) implements Comparable<Key> {
  static final int SIZE = 16;

  private static final int OFFSET = 8;
  private static final int OLD_TYPE = 12;
  private static final int OFFSET_BITS = 60;

  /** The item types, in the order of their numbers in format 3.6. */
  enum Type {
    STAT_DATA,
    /** Block pointers. */
    INDIRECT,
    /** Bytes of a file: its tail. */
    DIRECT,
    DIRECTORY,
    UNKNOWN
  }

  /** The key of an object's stat data. */
  static Key first(long object) {
    return new Key(object, 0, Type.STAT_DATA);
  }

  /** An upper bound for all keys of an object. */
  static Key last(long object) {
    return new Key(object, Long.MAX_VALUE, Type.UNKNOWN);
  }

  /** Reads the directory ID and object ID from a key or a directory entry. */
  static long object(byte[] bytes, int at) {
    return u32(bytes, at) << 32 | u32(bytes, at + 4);
  }

  /** A key of either format: no type of 3.5 has the upper bits of a type of 3.6. */
  static Key read(byte[] bytes, int at) {
    long object = object(bytes, at);
    long both = i64(bytes, at + OFFSET);
    long offset = both & ((1L << OFFSET_BITS) - 1);
    return switch ((int) (both >>> OFFSET_BITS)) {
      case 1 -> new Key(object, offset, Type.INDIRECT);
      case 2 -> new Key(object, offset, Type.DIRECT);
      case 3 -> new Key(object, offset, Type.DIRECTORY);
      default -> new Key(object, u32(bytes, at + OFFSET), oldType(i32(bytes, at + OLD_TYPE)));
    };
  }

  private static Type oldType(int number) {
    return switch (number) {
      case 0 -> Type.STAT_DATA;
      case -2 -> Type.INDIRECT;
      case -1 -> Type.DIRECT;
      case 500 -> Type.DIRECTORY;
      default -> Type.UNKNOWN;
    };
  }

  /** An object as reiserfsck and Linux name it. */
  static String name(long object) {
    return "object [" + (object >>> 32) + " " + Integer.toUnsignedString((int) object) + "]";
  }

  @Override
  public int compareTo(Key other) {
    if (object != other.object) {
      return Long.compareUnsigned(object, other.object);
    }
    return offset != other.offset ? Long.compare(offset, other.offset) : type.compareTo(other.type);
  }
}
