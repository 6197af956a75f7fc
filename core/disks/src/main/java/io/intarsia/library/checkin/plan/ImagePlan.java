package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeList;
import io.intarsia.formats.partition.PartitionTable;
import io.intarsia.library.record.Dropped;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The assignment of an image's bytes to files. All offsets refer to one address space in which the
 * disks are concatenated.
 *
 * @param bytes the bytes to store, with dropped ranges replaced by zeros
 * @param disks in order, covering the address space
 * @param regions partitions in table order, then volumes, then file systems inside files
 * @param contents the regular files that are stored as contents
 * @param owned the ranges that belong to contents
 * @param copies the ranges that mirror others
 * @param dropped what {@code bytes} hides
 * @param droppedBytes the number of hidden bytes, excluding holes
 * @param remapped the parts of the disks that are mapped again; null if everything is planned
 */
public record ImagePlan(
    ByteSource bytes,
    List<Disk> disks,
    List<RegionPlan> regions,
    DiskContents contents,
    OwnedRanges owned,
    Copies copies,
    List<Dropped> dropped,
    long droppedBytes,
    @Nullable RemappedRanges remapped) {
  public ImagePlan {
    disks = List.copyOf(disks);
    regions = List.copyOf(regions);
    dropped = List.copyOf(dropped);
  }

  /** An estimate of the heap that the image's files need until they are stored. */
  public long heapBytes() {
    return PlanMemory.bytes(contents.count(), owned.size());
  }

  /** The first offset at or after this one that is dropped, or the size of all disks. */
  public long nextDropped(long offset) {
    return bytes instanceof HidingSource hiding ? hiding.nextHidden(offset) : bytes.size();
  }

  /** The first offset at or after this one that is not dropped, or the size of all disks. */
  public long nextKept(long offset) {
    return bytes instanceof HidingSource hiding ? hiding.nextVisible(offset) : offset;
  }

  /** For each disk, the ranges that are dropped. */
  List<RangeList> droppedRanges() {
    RangeList all = new RangeList();
    for (long pos = nextDropped(0); pos < bytes.size(); ) {
      long kept = nextKept(pos);
      all.add(pos, kept);
      pos = nextDropped(kept);
    }
    return disks.stream().map(disk -> all.slice(disk.start(), disk.end())).toList();
  }

  /** Returns a copy with the given sector size for each disk; 0 means the default. */
  public ImagePlan withSectorBytes(List<Integer> sizes) {
    List<Disk> sized = new ArrayList<>();
    for (Disk disk : disks) {
      sized.add(new Disk(disk.start, disk.size, disk.table, sizes.get(sized.size())));
    }
    return new ImagePlan(
        bytes, sized, regions, contents, owned, copies, dropped, droppedBytes, remapped);
  }

  /** A disk at {@code start} in the address space; {@code sectorBytes} is as in its manifest. */
  public record Disk(long start, long size, PartitionTable table, int sectorBytes) {
    public long end() {
      return start + size;
    }
  }
}
