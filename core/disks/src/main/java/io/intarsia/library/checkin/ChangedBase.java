package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.JoinedDisks;
import io.intarsia.bytes.RangeCollector;
import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionFileSystem;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.checkin.base.BaseDisk;
import io.intarsia.library.checkin.base.BaseMaps;
import io.intarsia.library.checkin.base.UnchangedRanges;
import io.intarsia.library.checkin.guide.Guides;
import io.intarsia.library.checkin.plan.DiskRegion;
import io.intarsia.library.checkin.plan.FullListing.Reason;
import io.intarsia.library.checkin.plan.ImagePlan;
import io.intarsia.library.checkin.plan.ReuseFinder;
import io.intarsia.library.checkin.unchanged.BaseLayout;
import io.intarsia.library.checkin.unchanged.DifferingBlocks;
import io.intarsia.library.checkin.unchanged.FailedListings;
import io.intarsia.library.checkin.unchanged.ImageComparison;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.view.DiskSession;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.Inserter;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.read.ReadPlan;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The base version of an incremental check-in. */
final class ChangedBase {
  /** The maximum number of changed ranges kept in memory. */
  static final int MAX_RANGES = 1 << 20;

  private final Workspace workspace;
  private final Fingerprint manifest;
  private final List<GivenMachine.Disk> disks;
  private final @Nullable VersionId version;

  /** The planner's thread may narrow these to the blocks that differ. */
  private volatile ChangedRanges changes;

  /** The base as {@link #reuseFinder} found it in the catalog. */
  private @Nullable Version inCatalog;

  /** The regions of the base, if {@link #reuseFinder} has located them. */
  private @Nullable BaseLayout baseLayout;

  private boolean rereads;

  /** Stands in for the manifest if the disks have several bases. */
  private @Nullable ImageManifest joined;

  private List<Fingerprint> manifests;

  /** Why regions are listed in full, by name; null until they have been compared. */
  private volatile @Nullable Map<String, Reason> reasons;

  private Reason whyNotCompared = Reason.DROPPED;

  /**
   * @param manifest the base version's image manifest
   * @param disks the disks of the new version, at least one of them incremental. A disk may be
   *     smaller than its base only if it is the only disk
   * @param version null if only the manifest is known
   */
  ChangedBase(
      Workspace workspace,
      Fingerprint manifest,
      List<GivenMachine.Disk> disks,
      @Nullable VersionId version) {
    this.workspace = workspace;
    this.manifest = manifest;
    this.disks = disks;
    this.changes = new JoinedChanges(disks);
    this.version = version;
    this.manifests = List.of(manifest);
  }

  /** The base of a VM that has at least one incremental disk. */
  static ChangedBase of(Workspace workspace, GivenMachine machine) throws IOException {
    List<Fingerprint> bases = machine.bases().stream().map(Fingerprint::parse).toList();
    if (bases.size() == 1) {
      return new ChangedBase(workspace, bases.getFirst(), machine.disks(), null);
    }
    ChangedBase base =
        new ChangedBase(workspace, bases.getFirst(), JoinedBases.renumbered(machine), null);
    base.joined = JoinedBases.of(workspace.objects(), machine);
    base.manifests = bases;
    return base;
  }

  /** Sets whether the new disks also supply unchanged data; see {@link BaseDisk#rereads}. */
  ChangedBase rereading(boolean value) {
    rereads = value;
    return this;
  }

  /** A single disk with the sector size of the given stored disk. */
  static List<GivenMachine.Disk> oneDisk(ByteSource disk, int number, ChangedRanges changes) {
    return List.of(new GivenMachine.Disk(disk, 0, new GivenMachine.Changes(number, changes)));
  }

  /** The bytes that may differ. For disks without a change list, all bytes except holes. */
  long changedBytes() throws IOException {
    long bytes = 0;
    for (GivenMachine.Disk disk : disks) {
      GivenMachine.Changes known = disk.changes();
      bytes +=
          known == null
              ? DataBytes.of(List.of(disk.bytes()))
              : changedBytes(known.ranges(), disk.bytes().size());
    }
    return bytes;
  }

  private static long changedBytes(ChangedRanges changes, long diskSize) throws IOException {
    long bytes = 0;
    long pos = changes.nextChanged(0);
    while (pos < diskSize) {
      long same = changes.nextSame(pos);
      bytes += same - pos;
      pos = changes.nextChanged(same);
    }
    return bytes;
  }

  /** The non-zero bytes of the stored disks outside {@code remapped}, which is whole segments. */
  long unchangedBytes(RangeList remapped) throws IOException {
    StoredImage image = image();
    List<BaseLayout.Disk> placed = placed(image);
    List<StoredDisk> sameSize =
        placed.stream().filter(ChangedBase::hasBaseOfSameSize).map(BaseLayout.Disk::base).toList();
    // If each stored disk is used once, subtracting from their total avoids reading whole maps.
    boolean usesAll =
        sameSize.size() == image.disks().size() && sameSize.containsAll(image.disks());
    Version known = usesAll ? inCatalog : null;
    long[] bytes = {0};
    for (BaseLayout.Disk disk : placed) {
      if (disk.base() != null) {
        BlockMap map = disk.base().manifest().blockMap(workspace.objects());
        RangeList inside = remapped.slice(disk.start(), disk.end());
        RangeList all = new RangeList();
        all.add(0, disk.size());
        (known == null ? all.without(inside) : inside)
            .visit(0, disk.size(), (from, to) -> bytes[0] += map.mappedBytes(from, to));
      }
    }
    return known == null ? bytes[0] : Math.max(0, known.sizes().dataBytes() - bytes[0]);
  }

  private List<BaseLayout.Disk> placed(StoredImage image) throws IOException {
    List<BaseLayout.Disk> placed = new ArrayList<>();
    for (GivenMachine.Disk disk : disks) {
      placed.add(
          new BaseLayout.Disk(
              placed.isEmpty() ? 0 : placed.getLast().end(),
              disk.bytes().size(),
              disk.changes() == null ? null : stored(image, disk.changes())));
    }
    return placed;
  }

  /** The {@link DiskManifest#sectorBytes} of a disk's base; 0 if it has no base. */
  int sectorBytes(int disk) throws IOException {
    GivenMachine.Changes known = disks.get(disk).changes();
    return known == null ? 0 : stored(image(), known).manifest().sectorBytes();
  }

  /** The base version or one with the same disks; null if none exists any more. */
  @Nullable VersionId version(Catalog catalog) throws IOException {
    if (version != null || joined != null) {
      return version;
    }
    Version found = null;
    for (Version each : catalog.versionsWithManifest(manifest.toBytes())) {
      if (workspace.readable(catalog).contains(each.id())
          && (found == null || each.present() || !found.present())) {
        found = each;
      }
    }
    return found == null ? null : found.id();
  }

  /** The base version or, if only hidden versions have its disk, the one they were cloned from. */
  @Nullable VersionId origin(Catalog catalog) throws IOException {
    VersionId own = version(catalog);
    if (joined != null || (own != null && !isHidden(catalog, own))) {
      return own;
    }
    for (Version same : catalog.versionsWithManifest(manifest.toBytes()).reversed()) {
      VersionId parent = isHidden(catalog, same.id()) ? same.derivedFrom() : null;
      if (parent != null && !isHidden(catalog, parent)) {
        return parent;
      }
    }
    return null;
  }

  private static boolean isHidden(Catalog catalog, VersionId id) throws IOException {
    Image image = catalog.image(id.imageId());
    return image != null && ImagePermissions.isServiceImage(image.name());
  }

  /** The base version if it has exactly these disks, in this order; otherwise null. */
  @Nullable SameVersion ifUnchanged() throws IOException {
    if (changes.nextChanged(0) < disks.stream().mapToLong(disk -> disk.bytes().size()).sum()) {
      return null;
    }
    StoredImage image = image();
    List<BaseLayout.Disk> placed = placed(image);
    boolean isSame = placed.size() == image.disks().size();
    for (int i = 0; isSame && i < placed.size(); i++) {
      StoredDisk stored = image.disks().get(i);
      int sectorBytes = disks.get(i).sectorBytes();
      isSame =
          hasBaseOfSameSize(placed.get(i))
              && Objects.requireNonNull(placed.get(i).base()).number() == i
              && (sectorBytes == 0
                  || sectorBytes == Math.max(512, stored.manifest().sectorBytes()));
    }
    VersionId id = isSame ? version(workspace.catalog()) : null;
    Version found = id == null ? null : workspace.catalog().version(id);
    return found != null && found.present() && Arrays.equals(found.manifest(), manifest.toBytes())
        ? new SameVersion(found, image)
        : null;
  }

  /** The base version as a chunking guide. */
  Guides guides(ImagePlan plan, int chunkSize) throws IOException {
    return disks.size() == 1
        ? GuideChoice.of(workspace.objects(), image(), only().baseDisk(), plan, chunkSize)
        : GuideChoice.of(workspace.objects(), image(), plan, chunkSize);
  }

  /** The reusable stored data; {@code known} says what the new version may reference. */
  BaseDisk disk(ImagePlan plan, Guides guides, BaseDisk.Known known) throws IOException {
    ChunkReader reader = DiskSession.taskReader(workspace.store());
    StoredImage image = image();
    BaseMaps maps = new BaseMaps();
    long storedEnd = 0;
    for (int i = 0; i < disks.size(); i++) {
      GivenMachine.Changes changed = disks.get(i).changes();
      if (changed != null) {
        DiskManifest disk = stored(image, changed).manifest();
        long start = plan.disks().get(i).start();
        maps.add(start, disk.blockMap(reader::readObject));
        storedEnd = start + disk.size();
      }
    }
    UnchangedRanges ranges =
        new UnchangedRanges(changes::nextChanged, changes::nextSame, plan, storedEnd);
    return new BaseDisk(
        maps,
        ranges,
        plan,
        guides.files(),
        reader,
        known,
        workspace.store().header().chunkSize(),
        rereads);
  }

  /** Finds the parts of the disks that are unchanged and need not be planned. */
  ReuseFinder reuseFinder(FailedListings failed) throws IOException {
    StoredImage image = image();
    ImageManifest places = places();
    List<BaseLayout.Disk> placed = placed(image);
    RangeList changed = changedRanges(placed.getLast().end());
    if (changed == null) {
      whyNotCompared = Reason.LIMIT;
      return ReuseFinder.NONE;
    }
    Catalog catalog = workspace.catalog();
    VersionId id = version(catalog);
    inCatalog = id == null ? null : catalog.version(id);
    List<VersionFileSystem> recorded = id == null ? List.of() : catalog.fileSystems(id);
    BaseLayout layout = new BaseLayout(placed, places, image.disks(), recorded);
    baseLayout = layout;
    if (image.places().stream().anyMatch(place -> place.problem() != null)) {
      for (Fingerprint each : manifests) {
        failed.load(each);
      }
    }
    ChunkReader reader = DiskSession.taskReader(workspace.store());
    // The inodes of btrfs are never scanned, and its count includes every snapshot.
    long files =
        recorded.stream()
            .filter(fs -> !fs.type().equals("btrfs"))
            .mapToLong(VersionFileSystem::files)
            .sum();
    boolean narrows =
        placed.stream().allMatch(ChangedBase::hasBaseOfSameSize)
            && DifferingBlocks.isWorthwhile(changed, files);
    return (surveyed, copies) -> {
      DiskSession.cacheTaskFrames(); // directory blocks may be scattered over all frames
      List<ByteSource> before = new ArrayList<>();
      List<ByteSource> opened = new ArrayList<>();
      try {
        for (int i = 0; i < placed.size(); i++) {
          StoredDisk disk = placed.get(i).base();
          if (disk != null) {
            opened.add(disk.open("stored disk", reader));
          }
          // A disk without a base only fills its part of the address space.
          ByteSource given = disks.get(i).bytes();
          before.add(disk == null ? given : padded(opened.getLast(), given));
        }
        ByteSource stored = JoinedDisks.of(before);
        RangeList differing = narrows ? narrow(changed, stored) : changed;
        layout.locateThinVolumes(before);
        ImageComparison comparison =
            new ImageComparison(reader::readObject, layout, failed, stored, differing);
        reasons = comparison.reasons();
        try (ReadPlan _ =
            ReadPlan.start(reader, reads -> listOverwritten(placed, differing, reader, reads))) {
          return comparison.compare(surveyed, copies);
        }
      } finally {
        for (ByteSource disk : opened) {
          disk.close();
        }
      }
    };
  }

  /** Keeps the following disks at their addresses if one has grown. */
  private ByteSource padded(ByteSource stored, ByteSource given) throws IOException {
    long added = given.size() - stored.size();
    return added == 0 || disks.size() == 1
        ? stored
        : JoinedDisks.of(List.of(stored, given.slice("added space", stored.size(), added)));
  }

  /**
   * Lists the single chunks that were overwritten. They include the metadata that the comparison
   * reads. It does so in no particular order, so only the plan's first batches are fetched.
   */
  private static void listOverwritten(
      List<BaseLayout.Disk> placed, RangeList changed, ChunkReader reader, ReadPlan.Reads reads)
      throws IOException {
    for (BaseLayout.Disk disk : placed) {
      StoredDisk base = disk.base();
      if (base != null) {
        RangeList ranges = changed.slice(disk.start(), disk.end());
        BlockMap map = base.manifest().blockMap(reader::readObject);
        BlockMap.Visitor listing =
            (offset, content, _, length) -> {
              if (content.kind() == ContentId.Kind.CHUNK
                  && ranges.overlaps(offset, offset + length)) {
                reads.at(disk.start() + offset);
                reads.chunk(content.requireFingerprint());
              }
            };
        ranges
            .widened(BlockMap.SEGMENT_BYTES)
            .visit(0, map.diskSize(), (from, to) -> map.visit(from, to, listing));
      }
    }
  }

  /** Why a plan that was given the {@link #reuseFinder} lists all files of a region. */
  Reason whyInFull(ImagePlan plan, DiskRegion region) {
    Map<String, Reason> known = reasons;
    if (known == null) {
      return whyNotCompared;
    }
    if (plan.remapped() == null) {
      return Reason.BASE_UNREADABLE; // the first plan was discarded
    }
    // A region that was compared successfully is listed in full only if its changes do not fit.
    return region instanceof DiskRegion.OfFile
        ? Reason.NEW
        : known.getOrDefault(region.name(), Reason.LIMIT);
  }

  /**
   * Treats the file systems that gain a listing as changed throughout. Otherwise the space between
   * their files would keep all of the base's chunks in the store, beside those of the files.
   */
  void rechunkNewlyListed(ImagePlan plan) throws IOException {
    RangeList areas = baseLayout == null ? new RangeList() : baseLayout.newlyListed(plan.regions());
    RangeList changed = areas.count() == 0 ? null : changedRanges(plan.bytes().size());
    if (changed != null) {
      RangeCollector all = new RangeCollector();
      all.add(changed);
      all.add(areas);
      changes = ChangedRanges.of(all.list(), plan.bytes().size());
    }
  }

  private static boolean hasBaseOfSameSize(BaseLayout.Disk disk) {
    return disk.base() != null && disk.base().manifest().size() == disk.size();
  }

  /** Treats the blocks that equal the stored ones as unchanged from now on. */
  private RangeList narrow(RangeList changed, ByteSource stored) throws IOException {
    ByteSource now = JoinedDisks.of(disks.stream().map(GivenMachine.Disk::bytes).toList());
    try {
      RangeList differing = DifferingBlocks.of(changed, now, stored);
      changes = ChangedRanges.of(differing, now.size());
      return differing;
    } catch (StoreException e) {
      DebugLog.ignored("cannot read the base version", e);
      return changed; // the new data replaces the part of the base that cannot be read
    }
  }

  /** Returns null if there are too many ranges. */
  private @Nullable RangeList changedRanges(long diskSize) throws IOException {
    RangeList ranges = new RangeList();
    for (long pos = changes.nextChanged(0); pos < diskSize; ) {
      long same = changes.nextSame(pos);
      ranges.add(pos, same);
      if (ranges.count() > MAX_RANGES) {
        return null;
      }
      pos = changes.nextChanged(same);
    }
    return ranges;
  }

  String id() {
    return manifest.toHex();
  }

  /** Stores a single disk as blocks, reading only its changes. Returns the image manifest. */
  Fingerprint patch(Inserter inserter, String problem) throws IOException {
    return new PatchedImage(workspace, inserter, problem)
        .put(stored(image(), only()).manifest(), disks.getFirst().bytes(), changes, null);
  }

  private StoredImage image() throws IOException {
    return StoredImage.of(workspace.objects(), places());
  }

  private ImageManifest places() throws IOException {
    return joined != null ? joined : ImageManifest.get(workspace.objects(), manifest);
  }

  /** The changes of a single disk. */
  private GivenMachine.Changes only() {
    return Objects.requireNonNull(disks.getFirst().changes());
  }

  private StoredDisk stored(StoredImage image, GivenMachine.Changes known) throws IOException {
    return image.disk("the version " + manifest.toHex(), known.baseDisk());
  }
}
