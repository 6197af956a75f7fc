package io.intarsia.command.report;

import io.intarsia.command.report.CloudReport.OpenstackImageJson;
import io.intarsia.command.report.ImageText.DetailKeys;
import io.intarsia.command.report.OptionsReport.PatchOptionJson;
import io.intarsia.command.report.OriginReport.SourceJson;
import io.intarsia.command.report.SoftwareReport.SoftwareKeys;
import io.intarsia.command.report.VersionsReport.VersionJson;
import io.intarsia.command.terminal.JsonKeys;
import io.intarsia.library.cloud.CloudVersion;
import io.intarsia.library.history.ImageSummary;
import io.intarsia.library.manifest.PlaceEntry.Segment;
import io.intarsia.library.record.Dropped;
import io.intarsia.library.status.ImageOptions;
import io.intarsia.library.view.ListedFile;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.library.view.VersionDetails.DiskDetails;
import io.intarsia.library.view.VersionDetails.FileSystemDetails;
import io.intarsia.library.view.VersionDetails.PartitionDetails;
import io.intarsia.packages.InstalledSoftware;
import io.intarsia.remote.download.Origin;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// @param trusted whether you [trust](trust.md) the version
/// @param untrustedReason why you do not
/// @param format of the source container
/// @param readers the readers that parsed it, with their versions: `ext4/1`
/// @param file the original file, if preserved by `checkin --keep-file`
/// @param openstack present if an OpenStack cloud sees the version
/// @param source present if the version was downloaded
public record ShowJson(
    VersionJson versionKeys,
    boolean trusted,
    @Nullable String untrustedReason,
    String format,
    List<String> leftOut,
    List<String> notes,
    long droppedBytes,
    List<Dropped> dropped,
    List<String> readers,
    List<DiskJson> disks,
    List<AttachmentJson> attachments,
    Optional<KeptFileJson> file,
    Optional<OpenstackImageJson> openstack,
    Optional<SourceJson> source,
    SoftwareKeys softwareKeys,
    String owner,
    DetailKeys detailKeys,
    List<PatchOptionJson> patchOptions) {
  public static ShowJson of(
      VersionDetails details,
      InstalledSoftware software,
      ImageSummary image,
      ImageOptions options,
      @Nullable CloudVersion cloud) {
    return new ShowJson(
        VersionJson.of(details.summary()),
        details.isTrusted(),
        details.distrust(),
        details.format(),
        details.leftOut(),
        Origin.otherNotes(details.notes()),
        details.droppedBytes(),
        details.dropped(),
        details.readers(),
        details.disks().stream().map(DiskJson::of).toList(),
        details.attachments().stream().map(AttachmentJson::of).toList(),
        Optional.ofNullable(details.file()).map(KeptFileJson::of),
        Optional.ofNullable(cloud).map(OpenstackImageJson::of),
        Optional.ofNullable(Origin.of(details.notes())).map(SourceJson::of),
        SoftwareKeys.of(software),
        image.owner(),
        DetailKeys.of(image.details()),
        PatchOptionJson.of(options));
  }

  /// @param name `d0` is the first
  /// @param target null unless the version is a VM backup
  /// @param scheme `gpt`, `mbr` or `none`
  /// @param sha256 digest of the raw disk, once computed by `digest`
  /// @param problems problems in the partition table
  record DiskJson(
      String name,
      @Nullable String target,
      long virtualBytes,
      String scheme,
      @Nullable String sha256,
      List<String> problems,
      List<PartitionJson> partitions) {
    static DiskJson of(DiskDetails disk) {
      return new DiskJson(
          disk.name(),
          disk.target(),
          disk.virtualBytes(),
          disk.scheme(),
          disk.sha256(),
          disk.problems(),
          disk.partitions().stream().map(PartitionJson::of).toList());
    }
  }

  record AttachmentJson(byte[] name, long size, @Nullable String sha256) {
    static AttachmentJson of(ListedFile file) {
      return new AttachmentJson(ShowReport.name(file), file.size(), file.sha256());
    }
  }

  record KeptFileJson(String format, long size, String sha256) {
    static KeptFileJson of(VersionDetails.FileDetails kept) {
      return new KeptFileJson(kept.format(), kept.bytes(), kept.sha256());
    }
  }

  /// @param name name used in paths
  /// @param kind `partition`, `volume` or `file`
  /// @param offset offset on the disk; null if it has several extents or is inside a file
  /// @param type partition type, or a volume's segment type
  /// @param root whether paths without a partition refer to it
  /// @param rootDirectory the btrfs subvolume or OSTree deployment that the guest sees as `/`
  /// @param problem why all or part of it could not be parsed
  /// @param segments for a readable volume that is not thin; those of one copy if it is mirrored
  record PartitionJson(
      String name,
      StoredPlace.Kind kind,
      @Nullable Long offset,
      long length,
      String type,
      @Nullable String uuid,
      @Nullable String label,
      boolean root,
      @Nullable String rootDirectory,
      @Nullable String problem,
      @Nullable String filesystem,
      Optional<FileSystemKeys> fileSystemKeys,
      Optional<List<SegmentJson>> segments) {
    static PartitionJson of(PartitionDetails partition) {
      FileSystemDetails filesystem = partition.filesystem();

      return new PartitionJson(
          partition.name(),
          partition.kind(),
          partition.offset(),
          partition.length(),
          partition.type(),
          partition.uuid(),
          partition.label(),
          partition.root(),
          partition.rootDirectory(),
          partition.problem(),
          filesystem == null ? null : filesystem.type(),
          Optional.ofNullable(filesystem).map(FileSystemKeys::of),
          JsonKeys.unlessEmpty(partition.segments().stream().map(SegmentJson::of).toList()));
    }
  }

  /// @param understood whether its files can be listed. This key and the next six are present only
  ///   if `filesystem` is not null
  /// @param notes remarks from the file system reader
  record FileSystemKeys(
      boolean understood,
      @Nullable String filesystemUuid,
      @Nullable String filesystemLabel,
      long blockSize,
      long files,
      long directories,
      List<String> notes) {
    static FileSystemKeys of(FileSystemDetails filesystem) {
      return new FileSystemKeys(
          filesystem.understood(),
          filesystem.uuid(),
          filesystem.label(),
          filesystem.blockSize(),
          filesystem.files(),
          filesystem.directories(),
          filesystem.notes());
    }
  }

  /// @param stripeBytes present if the segment is striped
  record SegmentJson(long length, Optional<Long> stripeBytes, List<AreaJson> areas) {
    static SegmentJson of(Segment segment) {
      return new SegmentJson(
          segment.length(),
          segment.areas().size() > 1 ? Optional.of(segment.stripeBytes()) : Optional.empty(),
          segment.areas().stream()
              .map(area -> new AreaJson("d" + area.disk(), area.offset()))
              .toList());
    }
  }

  record AreaJson(String disk, long offset) {}
}
