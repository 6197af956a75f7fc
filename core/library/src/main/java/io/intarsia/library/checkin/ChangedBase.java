package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.RangeList;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.catalog.VersionId;
import io.intarsia.library.checkin.base.BaseDisk;
import io.intarsia.library.checkin.base.BaseMaps;
import io.intarsia.library.checkin.base.PatchedBlockMap;
import io.intarsia.library.checkin.base.SameRanges;
import io.intarsia.library.checkin.guide.Guides;
import io.intarsia.library.checkin.kept.KeptDisk;
import io.intarsia.library.checkin.plan.ImagePlan;
import io.intarsia.library.checkin.plan.Keeping;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.DiskManifest;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.view.DiskSession;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.Inserter;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The base version of an incremental check-in. */
final class ChangedBase {
  /** The maximum number of changed ranges kept in memory. */
  private static final int MAX_RANGES = 1 << 20;

  private final Workspace workspace;
  private final Fingerprint manifest;
  private final List<GivenMachine.Disk> disks;
  private final ChangedRanges changes;
  private final @Nullable VersionId version;

  /**
   * @param manifest the base version's image manifest
   * @param disks the disks of the new version, at least one of them incremental. A disk's size may
   *     differ from its base only if it is the only disk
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

  /** The non-zero bytes of the stored disk outside {@code renewed}, which is whole segments. */
  long keptBytes(RangeList renewed) throws IOException {
    StoredImage image = image();
    BlockMap map = stored(image, only()).manifest().blockMap(workspace.objects());
    VersionId id = image.disks().size() == 1 ? version(workspace.catalog()) : null;
    Version known = id == null ? null : workspace.catalog().version(id);
    long[] inside = {0};
    renewed.visit(0, map.diskSize(), (from, to) -> inside[0] += map.mappedBytes(from, to));
    long all = known == null ? map.mappedBytes(0, map.diskSize()) : known.sizes().dataBytes();
    return Math.max(0, all - inside[0]);
  }

  /** The {@link DiskManifest#sectorBytes} of a disk's base; 0 if it has no base. */
  int sectorBytes(int disk) throws IOException {
    GivenMachine.Changes known = disks.get(disk).changes();
    return known == null ? 0 : stored(image(), known).manifest().sectorBytes();
  }

  /** The base version or one with the same disks; null if none exists any more. */
  @Nullable VersionId version(Catalog catalog) throws IOException {
    if (version != null) {
      return version;
    }
    Version found = null;
    for (Image image : catalog.images()) {
      for (Version each : catalog.versions(image.id(), true)) {
        if (workspace.rights().mayRead(image)
            && Arrays.equals(each.manifest(), manifest.toBytes())
            && (found == null || each.present() || !found.present())) {
          found = each;
        }
      }
    }
    return found == null ? null : found.id();
  }

  /** The base version as a chunking guide. */
  Guides guides(ImagePlan plan, int chunkSize) throws IOException {
    return disks.size() == 1
        ? GuideChoice.of(workspace.objects(), image(), only().baseDisk(), plan, chunkSize)
        : GuideChoice.of(workspace.objects(), image(), plan, chunkSize);
  }

  /** The reusable stored data; {@code known} says what the new version may reference. */
  BaseDisk disk(ImagePlan plan, Guides guides, BaseDisk.Known known) throws IOException {
    ChunkReader reader = DiskSession.readerOfTask(workspace.store());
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
    SameRanges ranges = new SameRanges(changes::nextChanged, changes::nextSame, plan, storedEnd);
    return new BaseDisk(
        maps, ranges, plan, guides.files(), reader, known, workspace.store().header().chunkSize());
  }

  /** Finds the parts of a single disk that are unchanged and need not be planned. */
  Keeping keeping() throws IOException {
    if (disks.size() > 1) {
      return _ -> null;
    }
    StoredImage image = image();
    StoredDisk disk = stored(image, only());
    long diskSize = disks.getFirst().bytes().size();
    RangeList changed = changedRanges(diskSize);
    boolean onlyPartitions =
        image.places().stream()
            .noneMatch(place ->
                place.disk() == disk.number() && place.kind() != StoredPlace.Kind.PARTITION);
    if (!onlyPartitions || changed == null || disk.manifest().size() != diskSize) {
      return _ -> null;
    }
    ChunkReader reader = DiskSession.readerOfTask(workspace.store());
    return new KeptDisk(
        reader::readObject, disk.manifest(), disk.open("stored disk", reader), changed);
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
    DiskManifest old = stored(image(), only()).manifest();
    ByteSource disk = disks.getFirst().bytes();
    ObjectSource objects = workspace.objects();
    List<@Nullable Fingerprint> nodes =
        new PatchedBlockMap(disk, inserter, workspace.store().header().chunkSize())
            .write(old.blockMap(objects), objects, changes::nextChanged, changes::nextSame);
    List<DiskManifest.PartitionEntry> partitions =
        old.partitions().stream()
            .filter(each -> each.partition().offset() + each.partition().length() <= disk.size())
            .map(each ->
                new DiskManifest.PartitionEntry(each.partition(), each.signature(), problem, null))
            .toList();
    Fingerprint id =
        new DiskManifest(
                disk.size(), old.scheme(), old.problems(), partitions, nodes, old.sectorBytes())
            .put(inserter::putObject);
    return new ImageManifest(List.of(id), List.of(), List.of(), null, null)
        .put(inserter::putObject);
  }

  private StoredImage image() throws IOException {
    return StoredImage.of(workspace.objects(), manifest);
  }

  /** The changes of a single disk. */
  private GivenMachine.Changes only() {
    return Objects.requireNonNull(disks.getFirst().changes());
  }

  private StoredDisk stored(StoredImage image, GivenMachine.Changes known) throws IOException {
    return image.disk("the version " + manifest.toHex(), known.baseDisk());
  }
}
