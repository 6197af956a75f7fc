package io.intarsia.formats.filesystem.xfs;

import static io.intarsia.formats.filesystem.xfs.XfsLayout.*;

import io.intarsia.bytes.BigEndian;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A B+tree inside one allocation group. Its user checks that records ascend, and only a root may be
 * empty, so that no node can be visited twice. Without a visitor for records, leaves are not read.
 */
record ShortTree(
    Volume volume, long group, Kind kind, @Nullable RecordVisitor records, BlockVisitor blocks) {
  /** A tree type: its magics in versions 4 and 5, and its key and record sizes in bytes. */
  record Kind(String name, int magic, int magicV5, int keySize, int recordSize) {
    static final Kind BY_BLOCK =
        new Kind("free space by block", ABTB_MAGIC, ABTB_MAGIC_V5, 8, ALLOC_RECORD_SIZE);
    static final Kind BY_SIZE =
        new Kind("free space by size", ABTC_MAGIC, ABTC_MAGIC_V5, 8, ALLOC_RECORD_SIZE);
    static final Kind INODES = new Kind("inodes", IBT_MAGIC, IBT_MAGIC_V5, 4, INODE_RECORD_SIZE);
    static final Kind FREE_INODES =
        new Kind("free inodes", 0x46494254, 0x46494233, 4, INODE_RECORD_SIZE);
    static final Kind REVERSE_MAP = new Kind("reverse mappings", 0, 0x524D4233, 40, 24);
    static final Kind REFERENCE_COUNTS = new Kind("reference counts", 0, 0x52334643, 4, 12);
  }

  interface RecordVisitor {
    void record(byte[] block, int offset) throws IOException;
  }

  /** Receives the group-relative number of each of the tree's own blocks. */
  interface BlockVisitor {
    void block(long index) throws IOException;
  }

  void visit(long root, long levels) throws IOException {
    check(levels > 0 && levels <= MAX_SHORT_LEVELS, "number of levels");
    node(root, (int) levels - 1, true);
  }

  private void node(long index, int level, boolean isRoot) throws IOException {
    check(index > 0 && index < volume.superblock().agLength(group), "block number");
    blocks.block(index);
    if (level == 0 && records == null) {
      return;
    }
    long number = volume.blockInGroup(group, index);
    byte[] block = volume.block(number, what());
    boolean v5 = volume.superblock().isVersion5();
    check(BigEndian.i32(block, 0) == (v5 ? kind.magicV5 : kind.magic), "magic");
    volume.verify(block, BlockHeader.SHORT_TREE, volume.offset(number), group, what());
    check(BigEndian.u16(block, BB_LEVEL) == level, "level");
    int count = BigEndian.u16(block, BB_NUMRECS);
    int header = v5 ? SHORT_HEADER_SIZE_V5 : SHORT_HEADER_SIZE;
    int entrySize = level == 0 ? kind.recordSize : kind.keySize + SHORT_POINTER_SIZE;
    int max = (block.length - header) / entrySize;
    check(count <= max && (count > 0 || (isRoot && level == 0)), "number of records");
    for (int i = 0; i < count; i++) {
      if (level == 0 && records != null) {
        records.record(block, header + i * kind.recordSize);
      } else {
        int pointer = header + max * kind.keySize + i * SHORT_POINTER_SIZE;
        node(BigEndian.u32(block, pointer), level - 1, false);
      }
    }
  }

  private String what() {
    return "tree of " + kind.name + " of group " + group;
  }

  private void check(boolean valid, String what) throws IOException {
    if (!valid) {
      throw volume.malformed(what() + ": bad " + what);
    }
  }
}
