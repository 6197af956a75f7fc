package io.intarsia.maintain.mount;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.text.SizeText;
import io.intarsia.fuse.kernel.Mount;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.library.manifest.PlaceEntry.Segment;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.VersionDetails.DiskDetails;
import io.intarsia.library.view.VersionDetails.FileSystemDetails;
import io.intarsia.library.view.VersionDetails.PartitionDetails;
import io.intarsia.live.LiveImages;
import java.io.IOException;
import java.nio.file.Path;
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
  private static final HostTool E2FSCK = new HostTool("e2fsck", HostPackage.E2FSPROGS, 1);

  private static final HostTool RESIZE2FS = new HostTool("resize2fs", HostPackage.E2FSPROGS, 0);
  private static final HostTool NTFSRESIZE = new HostTool("ntfsresize", HostPackage.NTFSRESIZE, 0);
  private static final HostTool XFS_GROWFS = new HostTool("xfs_growfs", HostPackage.XFSPROGS, 0);
  private static final HostTool BTRFS = new HostTool("btrfs", HostPackage.BTRFS, 0);

  private final DiskDetails disk;
  private final @Nullable String root;
  private final long diskBytes;
  private final PartitionDetails last;
  private final long offsetBytes;

  /** The partition or volume that holds the file system. */
  private final PartitionDetails target;

  private final HostTool tool;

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
      if (!HostUser.isRoot()) {
        throw new LibraryException("only root can grow a logical volume; use sudo");
      }
    }
    if (needsMount() && !HostUser.isRoot()) {
      throw new LibraryException("only root can grow an XFS or Btrfs file system; use sudo");
    }
  }

  private static long offset(PartitionDetails partition) {
    return Objects.requireNonNull(partition.offset());
  }

  private static HostTool tool(PartitionDetails partition) throws LibraryException {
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
  public DiskDetails run(
      LibraryServices library, LiveImages images, String live, Consumer<String> notes)
      throws IOException {
    MountedImage.requireTrusted("the image", images.distrust(live));
    long[] lengthBytes = {diskBytes};
    if (!disk.scheme().equals("none")) {
      withFile(
          images,
          live,
          Part.whole(layout(last, target)),
          file -> lengthBytes[0] = LastPartition.extend(file, diskBytes, offsetBytes));
    }
    PartitionDetails partition = resized(last, lengthBytes[0], last.segments());
    PartitionDetails grown = isLvm() ? growVolume(images, live, partition) : partition;
    DiskDetails layout = layout(partition, grown);
    if (needsMount()) {
      try (MountedImage mounted = MountedImage.open(library, images, live, target.name(), layout)) {
        growMounted(mounted.root().toString());
      }
    } else {
      withFile(images, live, part(grown), file -> growUnmounted(file.toString()));
    }
    if (root != null && !target.name().equals(root)) {
      notes.accept(
          "the new space went to " + describe(target) + ", which is not the root file system");
    }
    return layout;
  }

  private PartitionDetails growVolume(LiveImages images, String live, PartitionDetails partition)
      throws IOException {
    Part physical = part(partition);
    withFile(images, live, physical, file -> VolumeGrowth.extend(file, target.name()));
    try (PartDisk source = new PartDisk(images.open(live), physical, new PartUsage())) {
      List<Segment> segments = VolumeGrowth.segments(source, offsetBytes, target.name());
      return resized(target, segments.stream().mapToLong(Segment::length).sum(), segments);
    }
  }

  private static Part part(PartitionDetails details) {
    return Objects.requireNonNull(Part.of(details, 0));
  }

  private void growMounted(String directory) throws IOException {
    if (tool.equals(XFS_GROWFS)) {
      tool.run("", "-d", directory);
    } else {
      tool.run("", "filesystem", "resize", "max", directory);
    }
  }

  private void growUnmounted(String file) throws IOException {
    if (tool.equals(RESIZE2FS)) {
      E2FSCK.run("", "-f", "-p", file);
      tool.run("", file);
      E2FSCK.run("", "-f", "-n", file);
    } else {
      // Once to skip the prompt, and once to accept the check that an earlier resize scheduled.
      tool.run("", "--force", "--force", "--no-progress-bar", file);
    }
  }

  private static void withFile(LiveImages images, String live, Part part, IoConsumer<Path> action)
      throws IOException {
    try (WorkDirectory work = WorkDirectory.create();
        Mount _ =
            PartFile.mount(work.parts(), images, live, List.of(part), new PartUsage(), false)) {
      action.accept(work.parts().resolve(part.fileName()));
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
