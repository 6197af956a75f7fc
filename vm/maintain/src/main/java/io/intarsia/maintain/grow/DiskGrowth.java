package io.intarsia.maintain.grow;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.text.SizeText;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.library.manifest.PlaceEntry.Segment;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.VersionDetails.DiskDetails;
import io.intarsia.library.view.VersionDetails.FileSystemDetails;
import io.intarsia.library.view.VersionDetails.PartitionDetails;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.backend.BackendTool;
import io.intarsia.maintain.disk.LiveDisk;
import io.intarsia.maintain.disk.Part;
import io.intarsia.maintain.system.OpenSystem;
import io.intarsia.maintain.system.Systems;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Grows the last partition of a disk to the end of the disk, and then its file system, or a logical
 * volume and the file system in that.
 */
public final class DiskGrowth {
  private static final long MAX_MBR_BYTES = 2L << 40;

  /** Exit status 1 means that e2fsck corrected errors, as it would at boot. */
  private static final BackendTool E2FSCK = new BackendTool("e2fsck", HostPackage.E2FSPROGS, 1);

  private static final BackendTool RESIZE2FS =
      new BackendTool("resize2fs", HostPackage.E2FSPROGS, 0);
  private static final BackendTool NTFSRESIZE =
      new BackendTool("ntfsresize", HostPackage.NTFSRESIZE, 0);
  private static final BackendTool XFS_GROWFS =
      new BackendTool("xfs_growfs", HostPackage.XFSPROGS, 0);
  private static final BackendTool BTRFS = new BackendTool("btrfs", HostPackage.BTRFS, 0);

  private final DiskDetails disk;
  private final @Nullable String root;
  private final long diskBytes;
  private final PartitionDetails last;
  private final long offsetBytes;

  /** The partition or volume that holds the file system. */
  private final PartitionDetails target;

  private final BackendTool tool;

  /**
   * Plans the growth of a disk to {@code diskBytes}, which may be its present size.
   *
   * @param root the partition or volume with the root file system, or null
   * @throws LibraryException if this disk cannot be grown, or a program is missing
   */
  public DiskGrowth(DiskDetails disk, @Nullable String root, long diskBytes) throws IOException {
    if (diskBytes < disk.virtualBytes()) {
      throw new LibraryException(
          "the disk is already "
              + SizeText.of(disk.virtualBytes())
              + " and cannot shrink; to add space, prefix the size with '+', as in --grow +2G");
    }
    if (disk.scheme().equals("mbr") && diskBytes > MAX_MBR_BYTES) {
      throw new LibraryException("a disk with an MBR partition table cannot grow beyond 2 TiB");
    }
    this.disk = disk;
    this.root = root;
    this.diskBytes = diskBytes;
    this.last =
        disk.partitions().stream()
            .filter(each -> each.kind() == StoredPlace.Kind.PARTITION)
            .max(Comparator.comparingLong(DiskGrowth::offset))
            .orElseThrow(() -> new LibraryException("the disk has no partition to grow"));
    this.offsetBytes = offset(last);
    this.target = isLvm() ? VolumeGrowth.choose(disk, root) : last;
    this.tool = tool(target);
    tool.require();
    if (isLvm()) {
      VolumeGrowth.LVM.require();
    }
  }

  private static long offset(PartitionDetails partition) {
    return Objects.requireNonNull(partition.offset());
  }

  private static BackendTool tool(PartitionDetails partition) throws LibraryException {
    FileSystemDetails fileSystem = partition.filesystem();
    String type = fileSystem == null ? "no known file system" : fileSystem.type();
    return switch (type) {
      case "ext2", "ext3", "ext4" -> RESIZE2FS;
      case "ntfs" -> NTFSRESIZE;
      case "xfs" -> XFS_GROWFS;
      case "btrfs" -> BTRFS;
      default ->
          throw new LibraryException(
              describe(partition)
                  + ", contains "
                  + type
                  + ", but only ext2/3/4, XFS, Btrfs and NTFS can be grown. Make a larger clone"
                  + " with 'intarsia clone --size', and use the new space from inside the guest");
    };
  }

  private static String describe(PartitionDetails target) {
    boolean isVolume = target.kind() == StoredPlace.Kind.VOLUME;
    return (isVolume ? "the logical volume, " : "the last partition, ") + target.name();
  }

  private boolean isLvm() {
    return VolumeGrowth.isPhysicalVolume(last);
  }

  private boolean needsMount() {
    return tool.equals(XFS_GROWFS) || tool.equals(BTRFS);
  }

  public long diskBytes() {
    return diskBytes;
  }

  /** Whether the disk already has the requested size, and its last partition reaches the end. */
  public boolean isDone() {
    return diskBytes == disk.virtualBytes()
        && offsetBytes + last.length() >= diskBytes - LastPartition.SLACK_BYTES;
  }

  /** Changes an unmounted live image of the new size, and returns the new layout of its disk. */
  public DiskDetails run(Systems systems, String live, Consumer<String> notes) throws IOException {
    long[] lengthBytes = {diskBytes};
    if (!disk.scheme().equals("none")) {
      withFile(
          systems,
          live,
          Part.whole(layout(last, target)),
          (backend, file) ->
              lengthBytes[0] = new LastPartition(backend, file).extend(diskBytes, offsetBytes));
    }
    PartitionDetails partition = resized(last, lengthBytes[0], last.segments());
    PartitionDetails grown = isLvm() ? growVolume(systems, live, partition) : partition;
    DiskDetails layout = layout(partition, grown);
    if (needsMount()) {
      OpenSystem system = systems.open(live, Systems.Scope.ofPart(target.name(), layout));
      try (system) {
        growMounted(system.backend());
      } finally {
        system.requireNoLostWrites();
      }
    } else {
      withFile(systems, live, part(grown), this::growUnmounted);
    }
    if (root != null && !target.name().equals(root)) {
      notes.accept(
          "the new space went to " + describe(target) + ", which is not the root file system");
    }
    return layout;
  }

  private PartitionDetails growVolume(Systems systems, String live, PartitionDetails partition)
      throws IOException {
    Part physical = part(partition);
    withFile(
        systems,
        live,
        physical,
        (backend, file) -> VolumeGrowth.extend(backend, file, target.name()));
    try (ByteSource source = new LiveDisk(systems.images(), live, List.of()).open(physical)) {
      List<Segment> segments = VolumeGrowth.segments(source, offsetBytes, target.name());
      return resized(target, segments.stream().mapToLong(Segment::length).sum(), segments);
    }
  }

  private static Part part(PartitionDetails details) {
    return Objects.requireNonNull(Part.of(details, 0));
  }

  private void growMounted(Backend backend) throws IOException {
    String directory = RawText.decode(backend.root());
    if (tool.equals(XFS_GROWFS)) {
      tool.run(backend, "", "-d", directory);
    } else {
      tool.run(backend, "", "filesystem", "resize", "max", directory);
    }
  }

  private void growUnmounted(Backend backend, String file) throws IOException {
    if (tool.equals(RESIZE2FS)) {
      E2FSCK.run(backend, "", "-f", "-p", file);
      tool.run(backend, "", file);
      E2FSCK.run(backend, "", "-f", "-n", file);
    } else {
      // Once to skip the prompt, and once to accept the check that an earlier resize scheduled.
      tool.run(backend, "", "--force", "--force", "--no-progress-bar", file);
    }
  }

  @FunctionalInterface
  private interface Step {
    void run(Backend backend, String file) throws IOException;
  }

  /** Each step gets its own back end, because it changes what the next one's part is. */
  private static void withFile(Systems systems, String live, Part part, Step step)
      throws IOException {
    LiveDisk disk = new LiveDisk(systems.images(), live, List.of(part));
    try (Backend backend = systems.openParts(disk)) {
      step.run(backend, backend.file(part));
    } finally {
      disk.usage().requireNoLostWrites();
    }
  }

  private static PartitionDetails resized(
      PartitionDetails old, long lengthBytes, List<Segment> segments) {
    return new PartitionDetails(
        old.name(),
        old.kind(),
        segments.size() > 1 ? null : old.offset(),
        lengthBytes,
        old.type(),
        old.uuid(),
        old.label(),
        segments,
        old.filesystem(),
        old.root(),
        old.problem(),
        old.rootDirectory());
  }

  private DiskDetails layout(PartitionDetails newLast, PartitionDetails newTarget) {
    return new DiskDetails(
        disk.name(),
        diskBytes,
        disk.scheme(),
        null,
        disk.problems(),
        disk.partitions().stream()
            .map(each -> each.equals(last) ? newLast : each.equals(target) ? newTarget : each)
            .toList(),
        disk.sectorBytes(),
        disk.target());
  }
}
