package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.RangeList;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Finds the space between the end of each file and the end of its last cluster, which keeps the
 * data of the cluster's previous file.
 */
final class FileSlack {
  /** In these, every file starts a cluster, and nothing else is stored in its clusters. */
  private static final Set<String> TYPES = Set.of("vfat", "exfat");

  private FileSlack() {}

  /** For each disk, the dropped ranges, and the slack of the partitions without a problem. */
  static List<RangeList> withDroppedRanges(ImagePlan plan) {
    List<RangeList> disks = new ArrayList<>(plan.droppedRanges());
    for (RegionPlan each : plan.regions()) {
      RegionPlan.FilePlan files = each.files();
      if (files != null
          && each.problem() == null
          && TYPES.contains(files.fileSystem().type())
          && each.region() instanceof DiskRegion.OfPartition partition) {
        int disk = partition.disk();
        RangeList all = RangeList.of(0, plan.disks().get(disk).size());
        RangeList slack = of(plan, partition, files.fileSystem().blockSize());
        disks.set(disk, all.without(all.without(disks.get(disk)).without(slack)));
      }
    }
    return disks;
  }

  private static RangeList of(ImagePlan plan, DiskRegion.OfPartition region, int clusterBytes) {
    RangeList slack = new RangeList();
    OwnedRanges owned = plan.owned();
    long start = region.diskStart() + region.partition().offset();
    long end = start + region.length();
    for (int i = owned.firstEndingAfter(start); i < owned.size() && owned.disk(i) < end; i++) {
      long size = plan.contents().size(owned.content(i));
      long from = owned.disk(i) + owned.length(i);
      long to = from + Math.floorMod(-size, clusterBytes);
      long next = i + 1 < owned.size() ? Math.min(end, owned.disk(i + 1)) : end;
      boolean endsFile = owned.file(i) + owned.length(i) == size;
      if (endsFile && from < to && to <= next && !owned.hasOverlap(owned.content(i))) {
        slack.add(from - region.diskStart(), to - region.diskStart());
      }
    }
    return slack;
  }
}
