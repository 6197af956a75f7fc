package io.intarsia.formats.partition.lvm;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.Zeros;
import io.intarsia.formats.MalformedException;
import java.io.IOException;
import java.util.zip.CRC32C;

/**
 * Reads the checksummed blocks and B-trees on a thin pool's metadata volume.
 *
 * <pre>
 * block    0 checksum    8 its own number
 * node     4 flags      16 entries    20 capacity    24 value size    32 keys, then values
 * </pre>
 */
final class ThinMetadata {
  private static final int BLOCK = 4096;
  private static final int SUPERBLOCK_SALT = 160_774;
  private static final int NODE_SALT = 121_107;
  private static final int INTERNAL = 1;
  private static final int LEAF = 2;
  private static final int KEYS = 32;
  private static final int MAX_ENTRIES = (BLOCK - KEYS) / (2 * Long.BYTES);
  private static final int MAX_DEPTH = 16;

  private final ByteSource source;
  private final Devices devices;

  @FunctionalInterface
  interface Visitor {
    void entry(long key, long value) throws IOException;
  }

  ThinMetadata(ByteSource source, Devices devices) {
    this.source = source;
    this.devices = devices;
  }

  static MalformedException corrupt(String what) {
    return new MalformedException("LVM", "corrupt thin pool metadata: " + what);
  }

  /** All zeros if the pool has not been formatted. */
  byte[] superblock() throws IOException {
    byte[] block = read(0);
    return Zeros.isZero(block, 0, BLOCK) ? block : verified(block, 0, SUPERBLOCK_SALT);
  }

  /** Visits a tree with 64-bit values. Keys are non-negative and strictly ascending. */
  void visit(long root, Visitor visitor) throws IOException {
    visit(root, 0, -1, visitor);
  }

  /** Returns the last key. Since keys must ascend, no node can be visited twice. */
  private long visit(long number, int depth, long previous, Visitor visitor) throws IOException {
    byte[] node = verified(read(number), number, NODE_SALT);
    long flags = LittleEndian.u32(node, 4);
    long count = LittleEndian.u32(node, 16);
    long capacity = LittleEndian.u32(node, 20);
    if ((flags != INTERNAL && flags != LEAF)
        || capacity > MAX_ENTRIES
        || count > capacity
        || (count == 0 && depth > 0)
        || LittleEndian.u32(node, 24) != Long.BYTES
        || depth == MAX_DEPTH) {
      throw corrupt("block " + number + " is not a valid node");
    }
    long last = previous;
    for (int i = 0; i < count; i++) {
      long key = LittleEndian.i64(node, KEYS + i * Long.BYTES);
      long value = LittleEndian.i64(node, KEYS + ((int) capacity + i) * Long.BYTES);
      if (key <= last) {
        throw corrupt("the keys in block " + number + " are out of order");
      }
      if (flags == LEAF) {
        visitor.entry(key, value);
        last = key;
      } else {
        last = visit(value, depth + 1, key - 1, visitor);
      }
    }
    return last;
  }

  private byte[] read(long number) throws IOException {
    if (number < 0 || number >= source.size() / BLOCK) {
      throw corrupt("block " + number + " lies outside the volume");
    }
    devices.countThinBlock();
    return source.read(number * BLOCK, BLOCK);
  }

  private static byte[] verified(byte[] block, long number, int salt) throws MalformedException {
    CRC32C crc = new CRC32C();
    crc.update(block, Integer.BYTES, BLOCK - Integer.BYTES);
    if ((~(int) crc.getValue() ^ salt) != LittleEndian.i32(block, 0)
        || LittleEndian.i64(block, 8) != number) {
      throw corrupt("block " + number + " has a bad checksum");
    }
    return block;
  }
}
