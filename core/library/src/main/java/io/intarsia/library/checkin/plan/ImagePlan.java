package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.partition.PartitionTable;
import io.intarsia.library.record.Dropped;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Who owns which bytes of an image's disks. All offsets are those of one address space, in which
 * the disks stand one after the other.
 *
 * @param bytes the bytes to be stored; where some are dropped, zeros stand in their place
 * @param disks in order; they cover the address space
 * @param places partitions in the order of their tables, then volumes, then file systems in files
 * @param contents regular files whose bytes are stored as contents
 * @param owned ranges that belong to contents
 * @param dropped what {@code bytes} hides
 * @param droppedBytes bytes that it hides, without holes
 * @param renewed where the one disk is mapped anew; null when all of it is planned
 */
public record ImagePlan(
    ByteSource bytes,
    List<Disk> disks,
    List<PlacePlan> places,
    Contents contents,
    OwnedRanges owned,
    List<Dropped> dropped,
    long droppedBytes,
    @Nullable Renewed renewed) {
  public ImagePlan {
    disks = List.copyOf(disks);
    places = List.copyOf(places);
    dropped = List.copyOf(dropped);
  }

  /** The first offset at or after this one that is dropped, or the size of all disks. */
  public long nextDropped(long offset) {
    return bytes instanceof HidingSource hiding ? hiding.nextHidden(offset) : bytes.size();
  }

  /** The first offset at or after this one that is not dropped, or the size of all disks. */
  public long nextKept(long offset) {
    return bytes instanceof HidingSource hiding ? hiding.nextShown(offset) : offset;
  }

  /** The same plan of disks whose sectors have these sizes, 0 for what is usual; one each. */
  public ImagePlan withSectorBytes(List<Integer> sizes) {
    List<Disk> sized = new ArrayList<>();
    for (Disk disk : disks) {
      sized.add(new Disk(disk.start, disk.size, disk.table, sizes.get(sized.size())));
    }
    return new ImagePlan(bytes, sized, places, contents, owned, dropped, droppedBytes, renewed);
  }

  /**
   * A disk.
   *
   * @param start where it begins in the address space
   * @param sectorBytes see {@link io.intarsia.library.manifest.DiskManifest}
   */
  public record Disk(long start, long size, PartitionTable table, int sectorBytes) {
    public long end() {
      return start + size;
    }
  }
}
