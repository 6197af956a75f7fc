package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.PagedSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.filesystem.AbstractVolume;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Blocks, group descriptors and inodes of a file system by their numbers. */
final class Volume extends AbstractVolume {
  private static final int MAX_CACHE_BYTES = 16 << 20;
  private static final int MAX_PINNED_BYTES = 16 << 20;
  private static final int MAX_INODE_TABLES = 1 << 16;

  private final Superblock superblock;
  private final GroupLayout layout;
  private final PagedSource pages;
  private final Map<Long, byte[]> pinned = new ConcurrentHashMap<>();
  private final MetadataChecksums checksums;
  private final WrongChecksums wrongChecksums = new WrongChecksums();

  /** The cached inode table locations of the first groups, or 0. Races are harmless. */
  private final long[] inodeTables;

  /** A check-in reads each inode and directory several times. */
  private final InodeSet verifiedInodes;

  private final InodeSet verifiedDirectories;

  /** Created lazily; races are harmless. */
  private volatile @Nullable MetadataBlocks metadata;

  /** Cached because callers make several calls in a row for one inode. */
  private volatile @Nullable RawInode lastInode;

  private volatile boolean verifiesFreeInodes = true;

  Volume(ByteSource source, Superblock superblock) {
    super(source);
    this.superblock = superblock;
    this.layout = new GroupLayout(superblock);
    this.pages = new PagedSource(source, MAX_CACHE_BYTES);
    this.checksums = new MetadataChecksums(superblock);
    countChecksum(superblock.checksumIsValid(), WrongChecksums.Kind.SUPERBLOCK, 0);
    this.verifiedInodes = new InodeSet(superblock.inodesCount());
    this.verifiedDirectories = new InodeSet(superblock.inodesCount());
    this.inodeTables = new long[Math.min(superblock.groups(), MAX_INODE_TABLES)];
  }

  /** See {@link PagedSource#loadOnlyBlocks}. */
  void loadOnlyBlocks() {
    pages.loadOnlyBlocks();
  }

  /**
   * Stops verifying the checksums of free inodes, which Linux may zero. A search for changes reads
   * them even in an intact file system, whereas a listing reads them only in a damaged one.
   */
  void ignoreFreeInodeChecksums() {
    verifiesFreeInodes = false;
  }

  Superblock superblock() {
    return superblock;
  }

  GroupLayout layout() {
    return layout;
  }

  MetadataChecksums checksums() {
    return checksums;
  }

  /** Returns true only the first time, so that a directory's checksums are verified once. */
  boolean startVerifying(RawInode directory) {
    return verifiedDirectories.add(directory.number());
  }

  /** The structures that were read despite a wrong checksum. */
  WrongChecksums wrongChecksums() {
    return wrongChecksums;
  }

  /** Counts a structure that has a bad checksum. It is read anyway. */
  void countChecksum(boolean checksumMatches, WrongChecksums.Kind kind, long number) {
    if (!checksumMatches) {
      wrongChecksums.add(kind, number);
    }
  }

  int blockSize() {
    return superblock.blockSize();
  }

  /** The metadata blocks. */
  MetadataBlocks metadata() throws IOException {
    MetadataBlocks known = metadata;
    if (known == null) {
      known = MetadataScan.of(this);
      metadata = known;
    }
    return known;
  }

  /** Whether the blocks exist both in the file system and in its source. */
  boolean holds(long firstBlock, long count) {
    return Ranges.fits(firstBlock, count, superblock.blocksCount())
        && Ranges.fits(firstBlock, count, Math.ceilDiv(source.size(), blockSize()))
        && (firstBlock + count) * blockSize() <= source.size();
  }

  /** A block of metadata, in a new array. */
  byte[] block(long number, String what) throws IOException {
    return blocks(number, 1, what);
  }

  byte[] blocks(long number, int count, String what) throws IOException {
    if (number == 0 || !holds(number, count)) {
      throw malformed(what + " at block " + number + " outside the file system");
    }
    byte[] bytes = new byte[count * blockSize()];
    pages.read(number * blockSize(), bytes, 0, bytes.length);
    return bytes;
  }

  GroupDescriptor group(long group) throws IOException {
    return GroupDescriptor.parse(rawDescriptor(group), superblock.descriptorSize());
  }

  /** The descriptor's bytes, s_desc_size of them. */
  byte[] rawDescriptor(long group) throws IOException {
    long block = layout.descriptorBlock(group);
    if (group < 0 || group >= superblock.groups() || !holds(block, 1)) {
      throw malformed("descriptor of group " + group + " outside the file system");
    }
    long index = group % superblock.descriptorsPerBlock();
    byte[] bytes = new byte[superblock.descriptorSize()];
    pages.read(block * blockSize() + index * bytes.length, bytes, 0, bytes.length);
    return bytes;
  }

  /** Any inode, reserved ones too, whether or not it is in use. */
  RawInode inode(long number) throws IOException {
    RawInode last = lastInode;
    if (last != null && last.number() == number) {
      return last;
    }
    if (number < 1 || number > superblock.inodesCount()) {
      throw malformed("inode " + number + " does not exist");
    }
    long index = (number - 1) % superblock.inodesPerGroup();
    long table = inodeTable((number - 1) / superblock.inodesPerGroup());
    long offset = index * superblock.inodeSize();
    if (table <= superblock.firstDataBlock() || !holds(table + offset / blockSize(), 1)) {
      throw malformed("inode table for inode " + number + " outside the file system");
    }
    byte[] bytes = new byte[superblock.inodeSize()];
    byte[] block = pinned.isEmpty() ? null : pinned.get(table + offset / blockSize());
    if (block == null) {
      pages.read(table * blockSize() + offset, bytes, 0, bytes.length);
    } else {
      System.arraycopy(block, (int) (offset % blockSize()), bytes, 0, bytes.length);
    }
    RawInode inode = RawInode.parse(number, bytes, superblock);
    verifyChecksum(inode);
    lastInode = inode;
    return inode;
  }

  /**
   * Keeps a copy of the block of inodes at the start of {@code bytes}, if there is room. Reading it
   * again may decompress a whole frame, or take a round trip to a VM.
   */
  void pinInodes(long block, byte[] bytes) {
    if (pinned.size() < MAX_PINNED_BYTES / blockSize()) {
      pinned.put(block, Arrays.copyOf(bytes, blockSize()));
    }
  }

  private void verifyChecksum(RawInode inode) {
    if ((inode.links() != 0 || verifiesFreeInodes) && verifiedInodes.add(inode.number())) {
      boolean checksumMatches =
          checksums.inodeIsValid(inode.number(), inode.bytes(), inode.extraSize());
      countChecksum(checksumMatches, WrongChecksums.Kind.INODE, inode.number());
    }
  }

  /** First block of the group's table of inodes; not checked. */
  long inodeTable(long group) throws IOException {
    if (group >= inodeTables.length) {
      return group(group).inodeTable();
    }
    long known = inodeTables[(int) group];
    if (known == 0) {
      known = group(group).inodeTable();
      inodeTables[(int) group] = known;
    }
    return known;
  }

  /** An inode that a directory entry may refer to: in use and not reserved. */
  RawInode namedInode(long number) throws IOException {
    if (number != ROOT_INO && number < superblock.firstInode()) {
      throw malformed("inode " + number + " is reserved");
    }
    RawInode inode = inode(number);
    if (inode.links() == 0) {
      throw malformed("inode " + number + " is not in use");
    }
    return inode;
  }

  /** Number of blocks that hold {@code bytes} bytes. */
  long blocksFor(long bytes) {
    return Math.ceilDiv(bytes, blockSize());
  }
}
