package io.intarsia.formats.filesystem.reiserfs;

import static io.intarsia.bytes.LittleEndian.u16;
import static io.intarsia.bytes.LittleEndian.u32;

import io.intarsia.formats.MalformedException;
import java.io.IOException;
import java.util.Arrays;

/**
 * A tree node with ascending keys. An internal node has one more child than keys. A leaf has item
 * headers at its start, and item bodies that grow backwards from its end.
 */
record Node(byte[] bytes, long diskOffset, Key[] keys) {
  static final int LEAF_LEVEL = 1;

  /** Linux makes 4 levels at most. */
  private static final int MAX_LEVEL = 7;

  private static final int LEVEL = 0;
  private static final int COUNT = 2;
  private static final int HEADER_SIZE = 24;
  private static final int CHILD_SIZE = 8;

  private static final int HEAD_SIZE = 24;
  private static final int HEAD_ENTRIES = 16;
  private static final int HEAD_LENGTH = 18;
  private static final int HEAD_START = 20;
  private static final int HEAD_FORMAT = 22;

  /** reiserfsck has flags in the other bits. */
  private static final int FORMAT_MASK = 0xF;

  static Node read(Volume volume, long block) throws IOException {
    byte[] bytes = volume.read(block);
    int level = u16(bytes, LEVEL);
    int count = u16(bytes, COUNT);
    boolean leaf = level == LEAF_LEVEL;
    int step = leaf ? HEAD_SIZE : Key.SIZE;
    int end = HEADER_SIZE + count * step + (leaf ? 0 : (count + 1) * CHILD_SIZE);
    if (level < LEAF_LEVEL || level > MAX_LEVEL || count == 0 || end > bytes.length) {
      throw volume.malformed("block " + block + " is not a valid tree node");
    }
    Key[] keys = new Key[count];
    for (int i = 0; i < count; i++) {
      keys[i] = Key.read(bytes, HEADER_SIZE + i * step);
      if (i > 0 && keys[i].compareTo(keys[i - 1]) <= 0) {
        throw volume.malformed("the keys of block " + block + " are not in order");
      }
    }
    if (leaf) {
      requireBodies(volume, block, bytes, end);
    }
    return new Node(bytes, volume.offset(block), keys);
  }

  private static void requireBodies(Volume volume, long block, byte[] bytes, int headsEnd)
      throws MalformedException {
    int limit = bytes.length;
    for (int head = HEADER_SIZE; head < headsEnd; head += HEAD_SIZE) {
      int start = u16(bytes, head + HEAD_START);
      if (start < headsEnd || start + u16(bytes, head + HEAD_LENGTH) > limit) {
        throw volume.malformed("the items of block " + block + " overlap");
      }
      limit = start;
    }
  }

  int level() {
    return u16(bytes, LEVEL);
  }

  int count() {
    return keys.length;
  }

  Key key(int index) {
    return keys[index];
  }

  /** The index of the first item that is not below a key, or of the child that may have it. */
  int find(Key key) {
    int found = Arrays.binarySearch(keys, key);
    if (found < 0) {
      return -found - 1;
    }
    return level() == LEAF_LEVEL ? found : found + 1;
  }

  /** The block whose keys are at least key {@code index - 1}, and below key {@code index}. */
  long child(int index) {
    return u32(bytes, HEADER_SIZE + keys.length * Key.SIZE + index * CHILD_SIZE);
  }

  Item item(int index) {
    int head = HEADER_SIZE + index * HEAD_SIZE;
    int start = u16(bytes, head + HEAD_START);
    return new Item(
        keys[index],
        (u16(bytes, head + HEAD_FORMAT) & FORMAT_MASK) == 0,
        u16(bytes, head + HEAD_ENTRIES),
        bytes,
        start,
        u16(bytes, head + HEAD_LENGTH),
        diskOffset + start);
  }

  /** The approximate heap usage. */
  long memoryBytes() {
    return bytes.length + 40L * keys.length + 128;
  }
}
