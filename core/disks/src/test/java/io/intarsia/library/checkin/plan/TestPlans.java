package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.partition.Partition;
import io.intarsia.formats.partition.PartitionTable;
import io.intarsia.library.workspace.Threads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Set;
import java.util.concurrent.ExecutorService;

/** Builds plans for disks with fake partitions and file systems. */
public final class TestPlans {
  private TestPlans() {}

  public static Partition partition(int number, long offset, long length) {
    return new Partition(number, offset, length, "0x83", null, null);
  }

  /** Plans a disk that is covered by a single file system. */
  public static ImagePlan whole(ByteSource disk, FileSystem fs) throws IOException {
    return plan(disk, Map.of(partition(1, 0, disk.size()), fs), false);
  }

  /** Plans as {@link Planner} does once it has recognised the file systems. */
  public static ImagePlan plan(
      ByteSource disk, Map<Partition, ? extends FileSystem> fileSystems, boolean drop)
      throws IOException {
    Map<DiskRegion, FileSystem> regions = new LinkedHashMap<>();
    fileSystems.forEach(
        (partition, fs) -> regions.put(new DiskRegion.OfPartition(0, 0, partition), fs));
    return planRegions(disk, regions, drop);
  }

  /** Plans file systems in regions of any kind. */
  public static ImagePlan planRegions(
      ByteSource disk, Map<DiskRegion, ? extends FileSystem> fileSystems, boolean drop)
      throws IOException {
    HiddenRanges hidden = new HiddenRanges();
    ByteSource shown = drop ? new HidingSource(disk, hidden) : disk;
    ClaimedRanges claims = new ClaimedRanges();
    DiskContents contents = new DiskContents(shown, claims);
    PlanState state =
        new PlanState(
            contents, claims, new PlanTotals(disk.size()), new PlanMemory(claims), false, true);
    List<RegionPlan> regions = new ArrayList<>();
    List<Partition> partitions = new ArrayList<>();
    for (Entry<DiskRegion, ? extends FileSystem> entry : fileSystems.entrySet()) {
      Problems problems = new Problems();
      SpecialFiles special =
          new SpecialFiles(
              entry.getKey(),
              Set.of(),
              new SquashfsFiles(entry.getValue(), entry.getKey(), NestedListings.NONE));
      try (ExecutorService readers = Threads.start("inodes", 1)) {
        FileSystemWalk walk =
            new FileSystemWalk(
                entry.getValue(), entry.getKey(), state, special, problems, null, readers);
        ContentOfInode contentOf = walk.walk();
        RegionPlan.FilePlan files =
            new RegionPlan.FilePlan(entry.getValue(), "fake/1", contentOf, walk.files());
        regions.add(new RegionPlan(entry.getKey(), "fake", files, problems.summary()));
      }
      if (entry.getKey() instanceof DiskRegion.OfPartition at) {
        partitions.add(at.partition());
      }
    }
    OwnedRanges owned = OwnedRanges.settle(claims);
    if (drop) {
      new Drops(disk, regions, contents, owned, hidden).freeSpace();
      hidden.settle();
    }
    PartitionTable table = new PartitionTable("gpt", partitions, List.of(), 512);
    return new ImagePlan(
        shown,
        List.of(new ImagePlan.Disk(0, disk.size(), table, 0)),
        regions,
        contents,
        owned,
        Copies.NONE,
        List.of(),
        hidden.dataBytes(disk, 0),
        null);
  }
}
