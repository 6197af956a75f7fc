package io.intarsia.formats.filesystem.xfs;

import static io.intarsia.formats.filesystem.xfs.Volume.MAX_PINNED_BYTES;
import static io.intarsia.formats.filesystem.xfs.XfsLayout.FMT_BTREE;
import static io.intarsia.formats.filesystem.xfs.XfsLayout.FMT_EXTENTS;
import static io.intarsia.formats.filesystem.xfs.XfsLayout.INODES_PER_CHUNK;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.BinarySearch;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.ForwardingSource;
import io.intarsia.bytes.OverlaySource;
import io.intarsia.bytes.RangeCollector;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.table.LongIntMap;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.filesystem.FileSystemChanges.InodeVisitor;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.InodeTable;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The inodes of two states of an XFS file system. Each earlier inode chunk is a group. */
final class XfsInodeTable implements InodeTable {
  /** The superblock fields with the realtime bitmap, the realtime summary and the quota files. */
  private static final int[] SB_INTERNAL_INODES = {64, 72, 160, 168, 232};

  private static final List<BlockHeader> OWNED_BLOCKS =
      List.of(BlockHeader.DIRECTORY, BlockHeader.ATTRIBUTES, BlockHeader.LONG_TREE);

  /** A smaller block may be file data that shares a replayed page with a logged block. */
  private static final int MIN_LOGGED_BLOCK_BYTES = 4096;

  private final Volume now;
  private final Volume before;
  private final RangeList changed;
  private final List<InodeChunk> chunks;
  private final List<InodeChunk> oldChunks;
  private final int inodeSize;

  private final LongIntMap differing = new LongIntMap();

  /** The blocks that Linux has written as the earlier log had them. */
  private final RangeCollector writtenBack = new RangeCollector();

  /** The inodes that no directory contains. */
  private final Set<Long> nameless = new HashSet<>();

  /** Both states must have the same layout and a clean or replayed log. */
  XfsInodeTable(Volume now, Volume before, RangeList changed) throws IOException {
    this.now = now;
    this.before = before;
    this.changed = changed;
    this.chunks = InodeChunk.all(now);
    this.oldChunks = InodeChunk.all(earlierTrees());
    this.inodeSize = now.superblock().inodeSize();
    byte[] superblock = now.groupSector(0, 0);
    Arrays.stream(SB_INTERNAL_INODES).forEach(at -> nameless.add(BigEndian.i64(superblock, at)));
    nameless.add(now.superblock().rootInode());
    compare();
    if (before.source() instanceof OverlaySource replayed && now.superblock().isVersion5()) {
      RangeCollector collector = new RangeCollector();
      replayed.addReplaced(collector);
      RangeList logged = collector.list();
      logged.without(logged.without(changed)).visit(0, replayed.size(), this::addNamedOwners);
    }
  }

  /**
   * A block that was in the earlier log changes when Linux writes it back, although its inode does
   * not. If more than its LSN differs, its header names that inode, which saves a scan. A wrong
   * name only costs time.
   */
  private void addNamedOwners(long from, long to) throws IOException {
    int size = before.blockSize();
    for (long at = from - from % size; at + size <= to; at += size) {
      byte[] old = before.source().read(at, size);
      for (BlockHeader header : OWNED_BLOCKS) {
        long owner = BigEndian.i64(old, header.owner());
        if (before.hasUuid(old, header.uuid()) && isUsed(oldChunks, owner)) {
          if (size >= MIN_LOGGED_BLOCK_BYTES
              && header.haveSameContent(now.source().read(at, size), old)) {
            writtenBack.add(at, at + size);
          } else {
            differing.put(owner, 0);
          }
        }
      }
    }
  }

  /**
   * The earlier state, whose unchanged blocks come from the current one. The B+trees are spread
   * over all inodes, so on a stored disk each of their blocks would cost the decompression of a
   * frame.
   */
  private Volume earlierTrees() {
    ByteSource source =
        new ForwardingSource(before.source()) {
          @Override
          public void read(long offset, byte[] target, int at, int length) throws IOException {
            Volume from = changed.overlaps(offset, offset + length) ? before : now;
            from.source().read(offset, target, at, length);
          }
        };
    Volume volume = new Volume(source, before.superblock());
    volume.loadOnlyBlocks();
    return volume;
  }

  @Override
  public boolean isConsistent() {
    return true;
  }

  @Override
  public int groups() {
    return oldChunks.size();
  }

  @Override
  public int groupSize() {
    return INODES_PER_CHUNK;
  }

  @Override
  public int group(long inode) {
    return Math.max(0, indexOf(oldChunks, inode));
  }

  /** The last chunk that does not start after an inode, or -1. */
  private static int indexOf(List<InodeChunk> chunks, long inode) {
    return BinarySearch.first(0, chunks.size(), i -> chunks.get(i).first() > inode) - 1;
  }

  static boolean isUsed(List<InodeChunk> chunks, long inode) {
    int index = indexOf(chunks, inode);
    return index >= 0 && chunks.get(index).isUsed(inode);
  }

  @Override
  public void differing(InodeVisitor visitor) throws IOException {
    for (long inode : differing.keys().sorted().toArray()) {
      visitor.inode(inode);
    }
  }

  /** Linux does not write the inodes of a chunk that it frees, so the B+trees are compared too. */
  private void compare() throws IOException {
    int i = 0;
    int j = 0;
    while (i < chunks.size() || j < oldChunks.size()) {
      long first = Math.min(first(chunks, i), first(oldChunks, j));
      InodeChunk none = new InodeChunk(first, 0, 0);
      InodeChunk chunk = first(chunks, i) == first ? chunks.get(i++) : none;
      InodeChunk old = first(oldChunks, j) == first ? oldChunks.get(j++) : none;
      long mask = (chunk.used() ^ old.used()) | rewritten(chunk, old);
      for (; mask != 0; mask &= mask - 1) {
        differing.put(first + Long.numberOfTrailingZeros(mask), 0);
      }
      if (differing.size() > MAX_CHANGED) {
        throw now.unsupported("too many changed inodes");
      }
    }
  }

  private static long first(List<InodeChunk> chunks, int index) {
    return index < chunks.size() ? chunks.get(index).first() : Long.MAX_VALUE;
  }

  /** The mask of the inodes that are in use in both states, with different bytes. */
  private long rewritten(InodeChunk chunk, InodeChunk old) throws IOException {
    long common = chunk.used() & old.used();
    long start = now.inodeOffset(chunk.first());
    if (common == 0 || !changed.overlaps(start, start + (long) INODES_PER_CHUNK * inodeSize)) {
      return 0;
    }
    long rewritten = 0;
    for (; common != 0; common &= common - 1) {
      long number = chunk.first() + Long.numberOfTrailingZeros(common);
      long offset = now.inodeOffset(number);
      if (!changed.overlaps(offset, offset + inodeSize)) {
        continue;
      }
      byte[] bytes = now.inodeBytes(number);
      byte[] oldBytes = before.inodeBytes(number);
      if (!Arrays.equals(bytes, oldBytes)) {
        rewritten |= Long.lowestOneBit(common);
        now.pin(number, bytes, MAX_PINNED_BYTES);
        before.pin(number, oldBytes, MAX_PINNED_BYTES);
      }
    }
    return rewritten;
  }

  /**
   * The changed ranges, and all ranges of the differing files that have reflinks. Their clones must
   * be listed again as well, because the owner of the shared bytes in the block map may change.
   */
  @Override
  public RangeList ranges() throws IOException {
    RangeCollector ranges = new RangeCollector();
    ranges.add(changed.without(writtenBack.list()));
    differing(number -> {
      addShared(now, linked(now, chunks, number), ranges);
      addShared(before, linked(before, oldChunks, number), ranges);
    });
    return ranges.list();
  }

  private static void addShared(Volume volume, @Nullable RawInode inode, RangeCollector ranges)
      throws IOException {
    if (inode != null && inode.sharesBlocks()) {
      visitRanges(volume, inode, ranges::add);
    }
  }

  /** Null if the inode is free, or deleted but still open. */
  private static @Nullable RawInode linked(Volume volume, List<InodeChunk> chunks, long number)
      throws IOException {
    return isUsed(chunks, number)
        ? RawInode.parseIfLinked(volume, number, volume.inodeBytes(number))
        : null;
  }

  @Override
  public void exclusiveRanges(long number, RangeList.Visitor visitor) throws IOException {
    RawInode inode = linked(now, chunks, number);
    if (inode != null && !inode.sharesBlocks()) {
      visitRanges(now, inode, visitor);
    }
  }

  static void visitRanges(Volume volume, RawInode inode, RangeList.Visitor visitor)
      throws IOException {
    RunVisitor blocks =
        (_, block, count, _) -> {
          if (volume.exist(block, count)) {
            visitor.range(volume.offset(block), volume.offset(block) + count * volume.blockSize());
          }
        };
    if (hasBlocks(inode.data()) && !inode.isRealtime()) {
      ExtentMap.visitWithNodes(volume, inode, inode.data(), blocks);
    }
    if (hasBlocks(inode.attributes())) {
      ExtentMap.visitWithNodes(volume, inode, inode.attributes(), blocks);
    }
  }

  private static boolean hasBlocks(Fork fork) {
    return fork.length() > 0 && (fork.format() == FMT_EXTENTS || fork.format() == FMT_BTREE);
  }

  @Override
  public RangeList withoutUnowned(RangeList ranges) throws IOException {
    return UnownedRanges.subtract(ranges, now, chunks);
  }

  @Override
  public void scan(int group, Scanner scanner) throws IOException {
    InodeChunk chunk = oldChunks.get(group);
    byte[] bytes = chunk.read(before);
    for (long left = chunk.used(); left != 0; left &= left - 1) {
      int index = Long.numberOfTrailingZeros(left);
      long number = chunk.first() + index;
      byte[] raw = Arrays.copyOfRange(bytes, index * inodeSize, (index + 1) * inodeSize);
      RawInode inode = RawInode.parseIfLinked(before, number, raw);
      if (inode != null) {
        scan(inode, scanner);
      }
    }
  }

  private void scan(RawInode inode, Scanner scanner) throws IOException {
    visitRanges(
        before,
        inode,
        (from, to) -> {
          if (changed.overlaps(from, to)) {
            pin(inode, MAX_PINNED_BYTES);
          }
          scanner.range(inode.number(), from, to);
        });
    if (inode.type() == FileType.DIRECTORY) {
      pin(inode, MAX_PINNED_BYTES / 2); // leaves room for the changed inodes
      scanner.directory(inode.number());
    }
  }

  private void pin(RawInode old, int limitBytes) {
    before.pin(old.number(), old.bytes(), limitBytes);
    if (!differing.containsKey(old.number())) {
      now.pin(old.number(), old.bytes(), limitBytes);
    }
  }

  @Override
  public long parents(long number, InodeVisitor visitor) throws IOException {
    RawInode inode = nameless.contains(number) ? null : linked(now, chunks, number);
    if (inode == null || inode.isMetadata()) {
      return 0;
    }
    if (inode.type() != FileType.DIRECTORY) {
      return inode.links();
    }
    try {
      visitor.inode(DirectoryReader.parent(now, inode));
      return 0;
    } catch (MalformedException e) {
      return 1;
    }
  }
}
