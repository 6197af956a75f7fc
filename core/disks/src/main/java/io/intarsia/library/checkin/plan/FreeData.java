package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.Zeros;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.record.Dropped;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The free ranges of an image's disks that still hold data, such as that of deleted files. */
public final class FreeData {
  private static final int STEP_BYTES = 64 << 10;
  private static final Set<Junk> PAGED = Set.of(Junk.SWAP, Junk.PAGEFILE);

  /** File systems that are written once, and so have no deleted files. */
  private static final Set<String> PACKED = Set.of(IsoDisks.ISO, "squashfs", "erofs");

  private final List<HiddenRanges> hidden = new ArrayList<>();

  /** Takes the ranges of each disk. */
  public FreeData(List<RangeList> disks) {
    for (RangeList disk : disks) {
      HiddenRanges ranges = new HiddenRanges();
      for (int i = 0; i < disk.count(); i++) {
        ranges.add(disk.from(i), disk.to(i));
      }
      hidden.add(ranges);
    }
  }

  /**
   * For each disk, the ranges that a check-in would drop as free space and the {@link FileSlack},
   * except those that are all zeros. Reads the metadata of all files.
   *
   * @throws LibraryException if more memory could give another result
   */
  public static List<RangeList> find(List<ByteSource> disks) throws IOException {
    ImagePlan plan = Planner.plan(disks, new PlanOptions(true, true, Set.of()));
    for (RegionPlan each : plan.regions()) {
      if (each.problem() != null
          && each.region().map() != null
          && TooLargeException.isReasonIn(each.problem())) {
        throw new LibraryException(
            "cannot find the free blocks of %s: it has too many files for the available memory"
                .formatted(each.region().name()));
      }
    }
    return withData(disks, FileSlack.withDroppedRanges(plan));
  }

  private static List<RangeList> withData(List<ByteSource> disks, List<RangeList> ranges)
      throws IOException {
    List<RangeList> found = new ArrayList<>();
    byte[] buffer = new byte[STEP_BYTES];
    for (RangeList free : ranges) {
      ByteSource disk = disks.get(found.size());
      RangeList withData = new RangeList();
      for (int i = 0; i < free.count(); i++) {
        if (hasData(disk, free.from(i), free.to(i), buffer)) {
          withData.add(free.from(i), free.to(i));
        }
      }
      found.add(withData);
    }
    return found;
  }

  /**
   * Describes the places that may hold deleted data although {@link #find} does not report them:
   * used swap, and volumes whose free blocks are unknown. Reads the metadata of all files.
   */
  public static List<String> missed(List<ByteSource> disks) throws IOException {
    ImagePlan plan = Planner.plan(disks, new PlanOptions(true, true, PAGED));
    List<String> places = new ArrayList<>();
    for (Dropped each : plan.dropped()) {
      if (!each.what().equals(Drops.FREE_SPACE)) {
        places.add(
            "%s (%s; check the disk in with '--drop %2$s')".formatted(each.where(), each.what()));
      }
    }
    if (!places.isEmpty()
        && withData(disks, JunkSearch.everywhere(disks, PAGED).ranges()).stream()
            .allMatch(each -> each.count() == 0)) {
      places.clear(); // nothing was ever swapped out
    }
    for (RegionPlan each : plan.regions()) {
      String problem = "swsuspend".equals(each.signature()) ? "hibernation image" : each.problem();
      boolean isPacked = each.signature() != null && PACKED.contains(each.signature());
      if (problem != null && !isPacked && !(each.region() instanceof DiskRegion.OfFile)) {
        places.add("%s (%s)".formatted(each.region().name(), problem));
      }
    }
    return places;
  }

  private static boolean hasData(ByteSource disk, long from, long to, byte[] buffer)
      throws IOException {
    for (long at = disk.nextData(from); at < to; ) {
      int length = (int) Math.min(buffer.length, to - at);
      disk.read(at, buffer, 0, length);
      if (!Zeros.isZero(buffer, 0, length)) {
        return true;
      }
      at = disk.nextData(at + length);
    }
    return false;
  }

  /** A view of a disk in which its ranges are holes. Closing it leaves the disk open. */
  public ByteSource hiddenIn(ByteSource disk, int number) {
    return new HidingSource(disk, hidden.get(number));
  }

  /** The number of ranges on all disks. */
  public long count() {
    return hidden.stream().mapToLong(HiddenRanges::size).sum();
  }
}
