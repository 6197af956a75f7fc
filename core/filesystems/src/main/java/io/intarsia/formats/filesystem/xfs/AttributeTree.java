package io.intarsia.formats.filesystem.xfs;

import static io.intarsia.formats.filesystem.xfs.XfsLayout.*;

import io.intarsia.bytes.BigEndian;
import io.intarsia.formats.filesystem.ExtentSource;
import java.io.IOException;
import java.util.Arrays;

/**
 * Attributes in leaf or node format: a leaf at the start of the fork, or a B+tree over linked
 * leaves. Large values are remote, in blocks of their own.
 */
final class AttributeTree {
  /** The limit on leaves read per fork; Linux creates a few thousand at most. */
  private static final int MAX_LEAVES = 1 << 16;

  private static final long MAX_FORK_BYTES = 1L << 48;

  private final Volume volume;
  private final RawInode inode;
  private final Visitor visitor;
  private final boolean v5;

  interface Visitor {
    /** The flags are ATTR constants; {@code value} is valid only during the call. */
    void attribute(int flags, byte[] name, Value value) throws IOException;
  }

  /** A value that may have to be read. */
  interface Value {
    byte[] read() throws IOException;
  }

  AttributeTree(Volume volume, RawInode inode, Visitor visitor) {
    this.volume = volume;
    this.inode = inode;
    this.visitor = visitor;
    this.v5 = volume.superblock().isVersion5();
  }

  void visit() throws IOException {
    ExtentSource content =
        FileMap.open(volume, volume.source(), inode, inode.attributes(), MAX_FORK_BYTES);
    long number = 0;
    byte[] block = block(content, number);
    for (int depth = 0; magic(block) == (v5 ? DA_NODE_MAGIC_V5 : DA_NODE_MAGIC); depth++) {
      check(depth < DA_MAX_DEPTH, "depth");
      int header = v5 ? DA_NODE_HEADER_SIZE_V5 : DA_NODE_HEADER_SIZE;
      number = BigEndian.u32(block, header + DA_NODE_BEFORE);
      block = block(content, number);
    }
    for (int leaves = 1; ; leaves++) {
      check(magic(block) == (v5 ? ATTR_LEAF_MAGIC_V5 : ATTR_LEAF_MAGIC), "magic");
      leaf(content, block);
      long next = BigEndian.u32(block, DA_FORW);
      if (next == 0) {
        return;
      }
      check(leaves < MAX_LEAVES && next != number, "chain of leaves");
      number = next;
      block = block(content, number);
    }
  }

  private static int magic(byte[] block) {
    return BigEndian.u16(block, DA_MAGIC);
  }

  private byte[] block(ExtentSource content, long number) throws IOException {
    long diskOffset = content.diskOffsetOf(number * volume.blockSize());
    check(diskOffset >= 0, "block number");
    byte[] block = content.read(number * volume.blockSize(), volume.blockSize());
    String what = "inode " + inode.number() + ": attributes";
    volume.verify(block, BlockHeader.ATTRIBUTES, diskOffset, inode.number(), what);
    return block;
  }

  private void leaf(ExtentSource content, byte[] block) throws IOException {
    int header = v5 ? ATTR_LEAF_HEADER_SIZE_V5 : ATTR_LEAF_HEADER_SIZE;
    int count = BigEndian.u16(block, v5 ? DA_INFO_SIZE_V5 : DA_INFO_SIZE);
    check(header + count * ATTR_ENTRY_SIZE <= block.length, "number of entries");
    for (int i = 0; i < count; i++) {
      int entry = header + i * ATTR_ENTRY_SIZE;
      int nameIndex = BigEndian.u16(block, entry + ATTR_ENTRY_NAMEIDX);
      entry(content, block, block[entry + ATTR_ENTRY_FLAGS], nameIndex);
    }
  }

  private void entry(ExtentSource content, byte[] block, int flags, int nameIndex)
      throws IOException {
    boolean local = (flags & ATTR_LOCAL) != 0;
    int lengthAt = nameIndex + (local ? 2 : 2 * Integer.BYTES);
    check(lengthAt < block.length, "entry offset");
    int name = lengthAt + 1;
    int nameEnd = name + (block[lengthAt] & 0xFF);
    check(nameEnd <= block.length, "name");
    Value value;
    if (local) {
      int end = nameEnd + BigEndian.u16(block, nameIndex);
      check(end <= block.length, "value");
      value = () -> Arrays.copyOfRange(block, nameEnd, end);
    } else {
      long first = BigEndian.u32(block, nameIndex);
      long length = BigEndian.u32(block, nameIndex + Integer.BYTES);
      value = () -> remote(content, first, length);
    }
    visitor.attribute(flags, Arrays.copyOfRange(block, name, nameEnd), value);
  }

  /** In version 5 every block of a value has a header. */
  private byte[] remote(ExtentSource content, long first, long length) throws IOException {
    check(length <= ATTR_MAX_VALUE, "length of a value");
    byte[] value = new byte[(int) length];
    int blockSize = volume.blockSize();
    int header = v5 ? REMOTE_HEADER_SIZE : 0;
    int done = 0;
    for (long at = first * blockSize; done < value.length; at += blockSize) {
      long diskOffset = content.diskOffsetOf(at);
      check(diskOffset >= 0, "value offset");
      byte[] block = content.read(at, blockSize);
      int here = Math.min(value.length - done, blockSize - header);
      if (v5) {
        remoteHeader(block, diskOffset, done, here);
      }
      System.arraycopy(block, header, value, done, here);
      done += here;
    }
    return value;
  }

  private void remoteHeader(byte[] block, long diskOffset, int offset, int length)
      throws IOException {
    String what = "inode " + inode.number() + ": value of an attribute";
    volume.verify(block, BlockHeader.REMOTE, diskOffset, inode.number(), what);
    boolean isExpected =
        BigEndian.i32(block, 0) == ATTR_REMOTE_MAGIC
            && BigEndian.u32(block, REMOTE_OFFSET) == offset
            && BigEndian.u32(block, REMOTE_BYTES) == length;
    check(isExpected, "header of a value");
  }

  private void check(boolean valid, String what) throws IOException {
    if (!valid) {
      throw volume.malformed("inode " + inode.number() + ": attributes: bad " + what);
    }
  }
}
