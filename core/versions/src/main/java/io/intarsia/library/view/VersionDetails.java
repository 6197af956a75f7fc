package io.intarsia.library.view;

import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.history.VersionSummary;
import io.intarsia.library.manifest.PlaceEntry;
import io.intarsia.library.record.Dropped;
import io.intarsia.library.record.VersionTrust;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The details of a version, as printed by {@code show}.
 *
 * @param format the container format that it was checked in from
 * @param leftOut container features that were not kept
 * @param notes warnings about the container, one sentence each
 * @param droppedBytes bytes stored as zeros
 * @param dropped what was stored as zeros
 * @param readers the readers that indexed it, such as {@code ext4/1}
 * @param attachments files stored with the disks
 * @param file the original image file if it was kept, otherwise null
 * @param trust null from a server that records none
 * @param isTrusted whether the user who asked trusts it
 * @param command identifies the edit that made it; null if none is recorded
 */
public record VersionDetails(
    VersionSummary summary,
    String format,
    List<String> leftOut,
    List<String> notes,
    long droppedBytes,
    List<Dropped> dropped,
    List<String> readers,
    List<DiskDetails> disks,
    List<ListedFile> attachments,
    @Nullable FileDetails file,
    @Nullable VersionTrust trust,
    boolean isTrusted,
    @Nullable String command) {

  public VersionTrust knownTrust() {
    return VersionTrust.orUnknown(trust);
  }

  /** Why the user who asked does not trust the version, as a clause; null if they do. */
  public @Nullable String distrust() {
    return isTrusted ? null : knownTrust().reason();
  }

  /**
   * The number of the disk called {@code 1}, {@code d1} or {@code vdc}.
   *
   * @throws NotFoundException if there is none; the message lists the disks
   */
  public int diskNumber(String name) throws NotFoundException {
    Integer number = DiskNames.number(name);
    int found = number != null ? number : targets().indexOf(name);
    if (found < 0 || found >= disks.size()) {
      throw new NotFoundException(
          "%s@%d has no disk %s; it has %s"
              .formatted(
                  summary.image(),
                  summary.version(),
                  number == null ? "'" + name + "'" : "d" + number,
                  String.join(", ", disks.stream().map(DiskDetails::label).toList())));
    }
    return found;
  }

  /** The listed name of a partition that may be given with its disk's target: {@code vdb/p1}. */
  public String partitionName(String name) {
    boolean isListed =
        disks.stream()
            .flatMap(disk -> disk.partitions.stream())
            .anyMatch(partition -> partition.name.equals(name));
    return isListed ? name : DiskNames.partition(targets(), name);
  }

  private List<String> targets() {
    return disks.stream().map(disk -> disk.target == null ? disk.name : disk.target).toList();
  }

  /**
   * An original image file, available from {@link io.intarsia.library.Library#openFile}.
   *
   * @param format the container format, such as {@code raw} or {@code qcow2}
   * @param sha256 the hexadecimal SHA-256 of the whole file
   */
  public record FileDetails(String format, long bytes, String sha256) {}

  /**
   * A disk.
   *
   * @param name such as {@code d0}
   * @param scheme the partition table type: {@code gpt mbr none}
   * @param sha256 the hexadecimal SHA-256 of the raw content, if known
   * @param problems problems with the partition table
   * @param sectorBytes the guest-visible sector size if the image specified one other than 512,
   *     otherwise 0
   * @param target its name in the VM that was backed up, such as {@code vda}; else null
   */
  public record DiskDetails(
      String name,
      long virtualBytes,
      String scheme,
      @Nullable String sha256,
      List<String> problems,
      List<PartitionDetails> partitions,
      int sectorBytes,
      @Nullable String target) {

    /** Its names for display: {@code d1 (vdc)}, or {@code d1}. */
    public String label() {
      return target == null ? name : name + " (" + target + ")";
    }
  }

  /**
   * A partition, a logical volume, or a file that contains a file system.
   *
   * @param offset the offset on the disk; null if it is fragmented or inside a file
   * @param type the partition type, the volume's segment type, or {@code file}
   * @param segments the segments of a volume
   * @param root whether it contains the root file system, which paths without a partition refer to
   * @param problem why it could not be read completely, or null
   * @param rootDirectory the directory that the guest mounts as {@code /}, where paths without a
   *     partition start; null if that is the root of the file system
   */
  public record PartitionDetails(
      String name,
      StoredPlace.Kind kind,
      @Nullable Long offset,
      long length,
      String type,
      @Nullable String uuid,
      @Nullable String label,
      List<PlaceEntry.Segment> segments,
      @Nullable FileSystemDetails filesystem,
      boolean root,
      @Nullable String problem,
      @Nullable String rootDirectory) {}

  /**
   * A file system, possibly identified only by its signature.
   *
   * @param understood whether its files can be listed
   * @param notes warnings from the file system reader
   */
  public record FileSystemDetails(
      String type,
      boolean understood,
      @Nullable String uuid,
      @Nullable String label,
      int blockSize,
      long files,
      long directories,
      List<String> notes) {}
}
