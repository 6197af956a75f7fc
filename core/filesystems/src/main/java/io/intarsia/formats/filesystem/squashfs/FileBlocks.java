package io.intarsia.formats.filesystem.squashfs;

import static io.intarsia.formats.filesystem.squashfs.SquashfsLayout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.ExtentJoiner;
import io.intarsia.formats.filesystem.FileSystem.ExtentVisitor;
import java.io.IOException;
import java.util.Arrays;

/**
 * A file's block list: full blocks, then a short block or a tail in a fragment. All offsets have
 * been checked against the file system's bounds.
 */
final class FileBlocks {
  /** At 4 bytes each, 16 MiB. */
  private static final int MAX_BLOCKS = 4 << 20;

  private static final int STEP = 1 << 12;

  /** The position of every so many blocks is stored; the others are computed. */
  private static final int STRIDE = 256;

  private final long reference;
  private final long size;
  private final int blockSize;
  private final Tail tail;
  private int count;
  private int[] sizes = {};
  private long[] positions = {};

  /**
   * A file's tail: {@code length} bytes (0 if none) at {@code offset} in the fragment block that
   * has this position and stored size.
   */
  record Tail(int length, long position, int size, long offset) {}

  private FileBlocks(long reference, long size, int blockSize, Tail tail) {
    this.reference = reference;
    this.size = size;
    this.blockSize = blockSize;
    this.tail = tail;
  }

  static FileBlocks read(Volume volume, RawInode inode) throws IOException {
    int blockSize = volume.superblock().blockSize();
    FileBlocks blocks =
        new FileBlocks(inode.reference(), inode.size(), blockSize, tail(volume, inode));
    long count = Math.ceilDiv(inode.size() - blocks.tail.length(), (long) blockSize);
    if (count > MAX_BLOCKS) {
      throw volume.unsupported("a file has more than " + MAX_BLOCKS + " blocks");
    }
    blocks.readSizes(volume, inode, (int) count);
    return blocks;
  }

  private static Tail tail(Volume volume, RawInode inode) throws IOException {
    int length = (int) (inode.size() & (volume.superblock().blockSize() - 1));
    if (inode.fragment() == NO_FRAGMENT || length == 0) {
      return new Tail(0, 0, 0, 0);
    }
    Volume.Fragment fragment = volume.fragment(inode.fragment());
    volume.data().check(fragment.start(), fragment.size());
    boolean plain = DataBlocks.isPlain(fragment.size());
    long capacity = plain ? DataBlocks.stored(fragment.size()) : volume.superblock().blockSize();
    if (inode.offset() > capacity - length || DataBlocks.stored(fragment.size()) == 0) {
      throw volume.malformed("inode " + inode.reference() + ": invalid fragment offset");
    }
    return new Tail(length, fragment.start(), fragment.size(), inode.offset());
  }

  private void readSizes(Volume volume, RawInode inode, int wanted) throws IOException {
    long position = inode.start();
    while (count < wanted) {
      int n = Math.min(STEP, wanted - count);
      byte[] list = inode.rest().take(n * Integer.BYTES);
      if (sizes.length < count + n) {
        sizes = Arrays.copyOf(sizes, Math.min(wanted, Math.max(count + n, 2 * sizes.length)));
        positions = Arrays.copyOf(positions, Math.ceilDiv(sizes.length, STRIDE));
      }
      for (int i = 0; i < n; i++) {
        if (count % STRIDE == 0) {
          positions[count / STRIDE] = position;
        }
        int stored = LittleEndian.i32(list, i * Integer.BYTES);
        sizes[count] = stored;
        check(volume, position, stored);
        position += DataBlocks.stored(stored);
        count++;
      }
    }
  }

  private void check(Volume volume, long position, int stored) throws IOException {
    if (stored == 0) {
      return;
    }
    volume.data().check(position, stored);
    if (DataBlocks.isPlain(stored) && DataBlocks.stored(stored) != length(count)) {
      throw volume.malformed("inode " + reference + ": bad length of block " + count);
    }
  }

  long reference() {
    return reference;
  }

  long size() {
    return size;
  }

  int blockSize() {
    return blockSize;
  }

  /** Number of blocks, not counting a tail in a fragment. */
  int count() {
    return count;
  }

  Tail tail() {
    return tail;
  }

  /** Bytes of the file in a block. */
  int length(int block) {
    return (int) Math.min(blockSize, size - (long) block * blockSize);
  }

  boolean isHole(int block) {
    return sizes[block] == 0;
  }

  /** Size of a block as it is stored. */
  int stored(int block) {
    return sizes[block];
  }

  /** Position of a block on the disk. */
  long position(int block) {
    long position = positions[block / STRIDE];
    for (int i = block / STRIDE * STRIDE; i < block; i++) {
      position += DataBlocks.stored(sizes[i]);
    }
    return position;
  }

  /** Visits the blocks and the tail as extents that are as long as possible. */
  void extents(ExtentVisitor visitor) throws IOException {
    ExtentJoiner extents = new ExtentJoiner(visitor);
    for (int i = 0; i < count; i++) {
      if (!isHole(i)) {
        add(
            extents,
            (long) i * blockSize,
            length(i),
            DataBlocks.isPlain(sizes[i]) ? position(i) : -1);
      }
    }
    long diskOffset = DataBlocks.isPlain(tail.size) ? tail.position + tail.offset : -1;
    add(extents, size - tail.length, tail.length, diskOffset);
    extents.finish();
  }

  /** The disk position is -1 for bytes that are compressed. */
  private static void add(ExtentJoiner extents, long start, int length, long diskOffset)
      throws IOException {
    extents.add(
        start, length, diskOffset < 0 ? Extent.Kind.ELSEWHERE : Extent.Kind.PLAIN, diskOffset);
  }
}
