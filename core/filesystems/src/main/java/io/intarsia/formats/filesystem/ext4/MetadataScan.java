package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;

import io.intarsia.bytes.RangeCollector;
import io.intarsia.bytes.RangeList;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the metadata that can be located without the block bitmaps: superblocks, descriptors,
 * bitmaps, inode tables, the journal and the MMP block. Reads each group descriptor once, and skips
 * invalid locations.
 */
final class MetadataScan {
  /** Bounds the memory: 64 TiB with 4 KiB blocks. Later groups are skipped. */
  static final int MAX_GROUPS = 1 << 19;

  /** The limit per kind of structure; no tool creates a more fragmented journal. */
  private static final int MAX_RANGES = 1 << 20;

  private final Volume volume;
  private final Superblock superblock;
  private final GroupChecksum checksum;
  private final long tableBlocks;
  private final List<Range> copies = new ArrayList<>();
  private final List<Range> blockBitmaps = new ArrayList<>();
  private final List<Range> inodeBitmaps = new ArrayList<>();
  private final List<Range> tables = new ArrayList<>();
  private final List<Range> others = new ArrayList<>();
  private @Nullable IOException problem;

  /** Blocks {@code [start, end)}. */
  private record Range(long start, long end) {}

  private MetadataScan(Volume volume) {
    this.volume = volume;
    this.superblock = volume.superblock();
    this.checksum = new GroupChecksum(superblock);
    this.tableBlocks =
        volume.blocksFor((long) superblock.inodesPerGroup() * superblock.inodeSize());
  }

  static MetadataBlocks of(Volume volume) throws IOException {
    MetadataScan scan = new MetadataScan(volume);
    scan.groups();
    scan.others();
    return new MetadataBlocks(scan.merged(), scan.problem);
  }

  private void groups() throws IOException {
    int groups = Math.min(superblock.groups(), MAX_GROUPS);
    for (int group = 0; group < groups; group++) {
      if (!volume.holds(volume.layout().descriptorBlock(group), 1)) {
        note("descriptor of group " + group + " outside the file system");
        return;
      }
      byte[] raw = volume.rawDescriptor(group);
      GroupDescriptor descriptor = GroupDescriptor.parse(raw, raw.length);
      boolean checksumMatches = checksum.isValid(group, raw, descriptor);
      volume.countChecksum(checksumMatches, WrongChecksums.Kind.GROUP, group);
      long taken = Math.min(volume.layout().copies(group), volume.layout().blocks(group));
      if (taken > 0) {
        add(copies, volume.layout().firstBlock(group), taken);
      }
      add(blockBitmaps, descriptor.blockBitmap(), 1);
      add(inodeBitmaps, descriptor.inodeBitmap(), 1);
      add(tables, descriptor.inodeTable(), tableBlocks);
    }
  }

  private void others() throws IOException {
    if (superblock.features().hasIncompat(INCOMPAT_MMP) && superblock.mmpBlock() != 0) {
      add(others, superblock.mmpBlock(), 1);
    }
    if (superblock.journalInode() != 0) {
      try {
        RawInode journal = volume.inode(superblock.journalInode());
        FileMap.visit(
            volume, journal, (logical, physical, count, written) -> add(others, physical, count));
      } catch (MalformedException | UnsupportedException e) {
        problem = problem == null ? e : problem;
      }
    }
  }

  /** Extends the last range if adjacent, as structures of one kind usually are. */
  private void add(List<Range> kind, long first, long count) {
    if (first < superblock.firstDataBlock() || !volume.holds(first, count)) {
      note("metadata at block " + first + " outside the file system");
    } else if (!kind.isEmpty() && kind.getLast().end() == first) {
      kind.add(new Range(kind.removeLast().start(), first + count));
    } else if (kind.size() < MAX_RANGES) {
      kind.add(new Range(first, first + count));
    } else {
      note("more than " + MAX_RANGES + " metadata ranges");
    }
  }

  /** Creates only the first exception, since a malicious image could cause millions. */
  private void note(String what) {
    if (problem == null) {
      problem = volume.malformed(what);
    }
  }

  private RangeList merged() {
    RangeCollector all = new RangeCollector();
    for (List<Range> kind : List.of(copies, blockBitmaps, inodeBitmaps, tables, others)) {
      kind.forEach(range -> all.add(range.start(), range.end()));
    }
    return all.list();
  }
}
