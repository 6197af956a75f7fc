package io.intarsia.library.checkin.plan;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.JoinedDisks;
import io.intarsia.bytes.RangeList;
import io.intarsia.formats.filesystem.FileSystem;
import io.intarsia.formats.filesystem.signature.Containers;
import io.intarsia.formats.partition.Member;
import io.intarsia.formats.partition.Partition;
import io.intarsia.formats.partition.PartitionTable;
import io.intarsia.formats.partition.PartitionTables;
import io.intarsia.formats.partition.VolumeMap;
import io.intarsia.formats.partition.VolumeSource;
import io.intarsia.library.record.Dropped;
import io.intarsia.library.workspace.Threads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Reads the partitions, volumes and file systems of an image and assigns their bytes to files.
 * Damage inside a disk is not an error: unrecognized data stays in the skeleton, and the plan
 * records the reason.
 */
public final class Planner {
  private final ByteSource space;
  private final PlanOptions options;
  private final HiddenRanges hidden = new HiddenRanges();
  private final ClaimedRanges claims = new ClaimedRanges();
  private final PlanMemory memory = new PlanMemory(claims);
  private final ByteSource filtered;
  private final DiskContents contents;
  private final List<ByteSource> sources;
  private final List<ImagePlan.Disk> disks = new ArrayList<>();
  private final List<RegionPlan> regions = new ArrayList<>();
  private final PlanTotals totals;
  private final RegionReader reader;
  private Copies copies = Copies.NONE;
  private List<String> refusals = List.of();

  public Planner(List<ByteSource> disks, PlanOptions options) {
    this(disks, options, /* findsSharing= */ true);
  }

  private Planner(List<ByteSource> disks, PlanOptions options, boolean findsSharing) {
    this.sources = NamedDisk.all(disks);
    this.space = JoinedDisks.of(sources);
    this.options = options;
    this.filtered = options.drops() ? new HidingSource(space, hidden) : space;
    this.contents = new DiskContents(filtered, claims);
    this.totals = new PlanTotals(space.size());
    boolean isRemote = disks.stream().anyMatch(ByteSource::isRemote);
    this.reader =
        new RegionReader(
            new PlanState(contents, claims, totals, memory, isRemote, findsSharing),
            options.junkToFind());
  }

  /** Plans an image's disks; throws only if a disk cannot be read. */
  public static ImagePlan plan(List<ByteSource> disks, PlanOptions options) throws IOException {
    Planner planner = new Planner(disks, options);
    planner.survey();
    return planner.plan();
  }

  /** Identifies partitions, volumes and their file systems, without listing files. Call it once. */
  public List<RegionPlan> survey() throws IOException {
    VolumeStack stack = new VolumeStack(space, disks, reader);
    for (ByteSource source : sources) {
      addDisk(source, stack);
    }
    VolumeStack.Result found = stack.assemble();
    regions.addAll(found.regions());
    copies = Copies.of(found.mirrors(), space.size());
    return List.copyOf(regions);
  }

  /** Plans once, after {@link #survey}; throws {@link PlanStoppedException} if stopped. */
  public ImagePlan plan() throws IOException {
    return plan(ReuseFinder.NONE);
  }

  /** Skips the files that {@code reuseFinder} finds, unless something is dropped. */
  public ImagePlan plan(ReuseFinder reuseFinder) throws IOException {
    ReuseFinder.Unchanged unchanged =
        options.equals(PlanOptions.exact()) ? reuseFinder.of(regions, copies) : null;
    try (memory;
        ExecutorService readers = Threads.start("inodes", 1)) {
      for (int i = 0; i < regions.size(); i++) {
        totals.requireNotStopped();
        UnchangedFiles files = unchanged == null ? null : unchanged.files().get(i);
        NestedListings nested = unchanged == null ? NestedListings.NONE : unchanged.nested().get(i);
        regions.set(i, reader.walk(probeIsoPartition(regions.get(i)), files, nested, readers));
      }
      for (SquashfsFiles.Nested nested : reader.nested()) {
        regions.add(reader.walk(reader.probeNested(nested), null, NestedListings.NONE, readers));
      }
    }
    totals.requireNotStopped();
    contents.complete();
    RangeList everything = new RangeList();
    everything.add(0, space.size());
    OwnedRanges owned =
        copies.claim(
            OwnedRanges.settle(claims),
            unchanged == null ? everything : unchanged.changed(),
            space,
            totals,
            memory);
    RemappedRanges remapped = unchanged == null ? null : unchanged.remapped();
    if (remapped != null) {
      owned = owned.within(remapped.ranges());
    }
    List<Dropped> dropped = options.drops() ? drop(owned) : List.of();
    return new ImagePlan(
        filtered,
        disks,
        regions,
        contents,
        owned,
        copies,
        dropped,
        hidden.dataBytes(space, 0),
        remapped);
  }

  /**
   * Plans each snapshot and partial copy on its own, as releases up to 0.5.0 did. Only this
   * reproduces the block maps that they stored.
   */
  public static ImagePlan planWithoutSharing(List<ByteSource> disks) throws IOException {
    Planner planner = new Planner(disks, PlanOptions.exact(), /* findsSharing= */ false);
    planner.survey();
    return planner.plan();
  }

  /** Finds what would be dropped, among the files that a view of each file system shows. */
  JunkSearch findJunk(UnaryOperator<FileSystem> view) throws IOException {
    survey();
    regions.replaceAll(region -> region.seenThrough(view));
    ImagePlan plan = plan();
    return JunkSearch.of(
        plan,
        regions.stream().flatMap(each -> reader.junkOf(each.region()).stream()).toList(),
        refusals);
  }

  /** Cancels planning; running work ends soon. May be called from any thread. */
  public void stop() {
    totals.stop();
  }

  /** The disks, after the survey. */
  public List<ImagePlan.Disk> disks() {
    return List.copyOf(disks);
  }

  /** The partition table of each disk, after the survey. */
  public List<PartitionTable> tables() {
    return disks.stream().map(ImagePlan.Disk::table).toList();
  }

  /**
   * A partitioned disk is itself region {@code p0} if it is an ISO image or belongs to a container.
   */
  private void addDisk(ByteSource source, VolumeStack stack) throws IOException {
    long start = disks.isEmpty() ? 0 : disks.getLast().end();
    PartitionTable table =
        options.index() ? PartitionTables.read(source) : PartitionTables.whole(source);
    String container = table.scheme().equals("none") ? null : container(source, table);
    if (container != null || (table.hasPartitions() && IsoDisks.isIso(source))) {
      table = table.withWholeDisk(source.size());
    }
    disks.add(new ImagePlan.Disk(start, source.size(), table, 0));
    Member disk =
        new Member(source.description(), source, VolumeMap.of(start, source.size()), null, null);
    RegionPlan.FilePlan ofDisk = null;
    for (Partition partition : table.partitions()) {
      DiskRegion.OfPartition region =
          new DiskRegion.OfPartition(disks.size() - 1, start, partition);
      if (!options.index()) {
        stack.add(new RegionPlan(region, null, null, "not looked into (--no-index)"));
      } else if (stack.size() >= PlanLimits.MAX_REGIONS) {
        String problem =
            "one of more than "
                + PlanLimits.MAX_REGIONS
                + " partitions and volumes; stored as blocks";
        stack.add(new RegionPlan(region, null, null, problem));
      } else if (partition.number() == 0) {
        ofDisk = stack.probe(region, disk).files();
      } else if (container != null) {
        stack.add(new RegionPlan(region, container, null, null)); // p0 accounts for its bytes
      } else if (ofDisk != null
          && IsoDisks.isSameVolume(ofDisk.fileSystem(), partitionOf(region))) {
        stack.add(new RegionPlan(region, IsoDisks.ISO, null, IsoDisks.LISTED_ON_THE_DISK));
      } else {
        stack.probe(region, disk);
      }
    }
  }

  /** The container that owns a disk in spite of its table, or null. LVM ignores such disks. */
  private static @Nullable String container(ByteSource disk, PartitionTable table)
      throws IOException {
    Containers.Match match = Containers.find(disk);
    return match == null
            || match.name().equals(Containers.LVM)
            || table.covers(match.offset(), disk.size())
        ? null
        : match.name();
  }

  /** If a hybrid ISO's own file system cannot be listed, falls back to its partition. */
  private RegionPlan probeIsoPartition(RegionPlan found) throws IOException {
    DiskRegion region = found.region();
    if (!IsoDisks.LISTED_ON_THE_DISK.equals(found.problem())) {
      return found;
    }
    for (RegionPlan each : regions) {
      if (each.region() instanceof DiskRegion.OfPartition at
          && at.disk() == region.disk()
          && at.partition().number() == 0
          && each.files() != null) {
        return found;
      }
    }
    return reader.probe(region, partitionOf(region));
  }

  private ByteSource partitionOf(DiskRegion region) throws IOException {
    VolumeMap map = Objects.requireNonNull(region.map());
    return VolumeSource.open(space, region.name(), map);
  }

  private List<Dropped> drop(OwnedRanges owned) throws IOException {
    Drops drops = new Drops(space, regions, contents, owned, hidden);
    drops.junk(reader, options.dropJunk());
    if (options.dropFreeSpace()) {
      drops.freeSpace();
    }
    hidden.settle();
    refusals = drops.refusals();
    return drops.dropped();
  }
}
