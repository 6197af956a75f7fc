package io.intarsia.formats.filesystem.xfs;

import static io.intarsia.formats.filesystem.xfs.XfsLayout.*;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.table.LongIntMap;
import java.io.IOException;

/** The AGF, AGI and AGFL of an allocation group, verified. */
record GroupHeaders(Volume volume, long group, byte[] agf, byte[] agi) {
  /** Bounds the memory; the trees of a full group of 1 TiB have fewer blocks. */
  private static final int MAX_TREE_BLOCKS = 1 << 21;

  static GroupHeaders read(Volume volume, long group) throws IOException {
    GroupHeaders headers =
        new GroupHeaders(
            volume,
            group,
            volume.groupSector(group, AGF_SECTOR),
            volume.groupSector(group, AGI_SECTOR));
    headers.verify(headers.agf, "AGF", AGF_MAGIC, AGF_CRC, AGF_UUID);
    headers.verify(headers.agi, "AGI", AGI_MAGIC, AGI_CRC, AGI_UUID);
    return headers;
  }

  private void verify(byte[] sector, String name, int magic, int crc, int uuid) throws IOException {
    boolean isExpected =
        BigEndian.i32(sector, 0) == magic
            && BigEndian.i32(sector, AG_VERSION) == AG_VERSION_1
            && BigEndian.u32(sector, AG_SEQNO) == group
            && BigEndian.u32(sector, AG_LENGTH) == volume.superblock().agLength(group);
    check(isExpected, name);
    if (volume.superblock().isVersion5()) {
      check(BlockHeader.checksumIsValid(sector, crc), "checksum of " + name);
      check(volume.hasUuid(sector, uuid), "UUID of " + name);
    }
  }

  void freeByBlock(ShortTree.RecordVisitor records, ShortTree.BlockVisitor blocks)
      throws IOException {
    new ShortTree(volume, group, ShortTree.Kind.BY_BLOCK, records, blocks)
        .visit(BigEndian.u32(agf, AGF_BNO_ROOT), BigEndian.u32(agf, AGF_BNO_LEVEL));
  }

  void freeBySize(ShortTree.RecordVisitor records, ShortTree.BlockVisitor blocks)
      throws IOException {
    new ShortTree(volume, group, ShortTree.Kind.BY_SIZE, records, blocks)
        .visit(BigEndian.u32(agf, AGF_CNT_ROOT), BigEndian.u32(agf, AGF_CNT_LEVEL));
  }

  void inodes(ShortTree.RecordVisitor records, ShortTree.BlockVisitor blocks) throws IOException {
    new ShortTree(volume, group, ShortTree.Kind.INODES, records, blocks)
        .visit(BigEndian.u32(agi, AGI_ROOT), BigEndian.u32(agi, AGI_LEVEL));
  }

  /** Visits the blocks of all B+trees except the one that {@link #freeByBlock} reads. */
  void treeBlocks(ShortTree.BlockVisitor visitor) throws IOException {
    LongIntMap seen = new LongIntMap();
    ShortTree.BlockVisitor blocks =
        index -> {
          check(seen.putIfAbsent(index, 0) && seen.size() <= MAX_TREE_BLOCKS, "B+tree");
          visitor.block(index);
        };
    treeBlocks(ShortTree.Kind.BY_SIZE, agf, AGF_CNT_ROOT, AGF_CNT_LEVEL, blocks);
    treeBlocks(ShortTree.Kind.INODES, agi, AGI_ROOT, AGI_LEVEL, blocks);
    int features = volume.superblock().roCompat();
    if ((features & RO_COMPAT_FINOBT) != 0) {
      treeBlocks(ShortTree.Kind.FREE_INODES, agi, AGI_FREE_ROOT, AGI_FREE_LEVEL, blocks);
    }
    if ((features & RO_COMPAT_RMAPBT) != 0) {
      treeBlocks(ShortTree.Kind.REVERSE_MAP, agf, AGF_RMAP_ROOT, AGF_RMAP_LEVEL, blocks);
    }
    if ((features & RO_COMPAT_REFLINK) != 0) {
      treeBlocks(ShortTree.Kind.REFERENCE_COUNTS, agf, AGF_REFC_ROOT, AGF_REFC_LEVEL, blocks);
    }
  }

  private void treeBlocks(
      ShortTree.Kind kind, byte[] header, int root, int levels, ShortTree.BlockVisitor blocks)
      throws IOException {
    new ShortTree(volume, group, kind, null, blocks)
        .visit(BigEndian.u32(header, root), BigEndian.u32(header, levels));
  }

  /** Number of blocks in the trees of free space. */
  long freeBlocks() {
    return BigEndian.u32(agf, AGF_FREEBLKS);
  }

  /** Length of the longest free range in blocks. */
  long longest() {
    return BigEndian.u32(agf, AGF_LONGEST);
  }

  /** The number of allocated inodes, used or free. */
  long inodeCount() {
    return BigEndian.u32(agi, AGI_COUNT);
  }

  long usedInodes() {
    return inodeCount() - BigEndian.u32(agi, AGI_FREECOUNT);
  }

  /** Visits the AGFL, a circular list of blocks reserved for growing the B+trees. */
  void reserved(ShortTree.BlockVisitor blocks) throws IOException {
    byte[] agfl = volume.groupSector(group, AGFL_SECTOR);
    int start = 0;
    if (volume.superblock().isVersion5()) {
      boolean isExpected =
          BigEndian.i32(agfl, 0) == AGFL_MAGIC
              && BigEndian.u32(agfl, AGFL_SEQNO) == group
              && volume.hasUuid(agfl, AGFL_UUID);
      check(isExpected, "AGFL");
      check(BlockHeader.checksumIsValid(agfl, AGFL_CRC), "checksum of AGFL");
      start = AGFL_BNO_V5;
    }
    int size = (agfl.length - start) / Integer.BYTES;
    long first = BigEndian.u32(agf, AGF_FLFIRST);
    long last = BigEndian.u32(agf, AGF_FLLAST);
    long count = BigEndian.u32(agf, AGF_FLCOUNT);
    check(first < size && last < size && count <= size, "AGFL indexes");
    check(count == 0 || (first + count - 1) % size == last, "number of blocks in AGFL");
    for (int i = 0; i < count; i++) {
      int at = start + (int) ((first + i) % size) * Integer.BYTES;
      blocks.block(BigEndian.u32(agfl, at));
    }
  }

  private void check(boolean valid, String what) throws IOException {
    if (!valid) {
      throw volume.malformed("allocation group " + group + ": bad " + what);
    }
  }
}
