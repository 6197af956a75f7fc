package io.intarsia.library.inspection;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.library.cloud.CloudNotes;
import io.intarsia.library.defaults.Derivation;
import io.intarsia.library.guest.GuestFileSystems;
import io.intarsia.library.history.RecordedTrust;
import io.intarsia.library.history.VersionLists;
import io.intarsia.library.manifest.FileRecipe;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.view.FileLister;
import io.intarsia.library.view.ListedFile;
import io.intarsia.library.view.MountedPath;
import io.intarsia.library.view.NoteText;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.library.view.VersionDigest;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects the details of a version without reading its data. */
public record ShowVersion(Workspace workspace) {
  public VersionDetails show(VersionFinder.Found found) throws IOException {
    Fingerprint manifest = found.manifest();
    StoredImage image = StoredImage.of(workspace.objects(), manifest);
    GuestFileSystems fileSystems = new GuestFileSystems(workspace.store().reader(), image);
    GuestFileSystems.Root root = fileSystems.systemRoot();
    VersionRecord entry =
        VersionRecordCodec.decode(workspace.readRecord(found.version().recordNumber()));
    List<VersionDetails.DiskDetails> details = new ArrayList<>();
    List<String> targets = fileSystems.diskTargets();
    for (StoredDisk disk : image.disks()) {
      byte[] sha256 = VersionDigest.remembered(workspace, disk);
      String target = targets.isEmpty() ? null : targets.get(disk.number());
      details.add(describe(image, disk, target, sha256, root));
    }
    List<String> readers =
        fileSystems.all().stream().map(named -> named.fileSystem().reader()).distinct().toList();
    VersionTrust trust =
        workspace.read(catalog -> new RecordedTrust(workspace, catalog).of(found.version().id()));
    return new VersionDetails(
        VersionLists.read(workspace, lists -> lists.summary(found.image(), found.version())),
        found.version().sourceFormat(),
        entry.leftOut(),
        entry.notes().stream().filter(note -> !CloudNotes.isUpload(note)).toList(),
        entry.droppedBytes(),
        entry.dropped(),
        readers,
        details,
        attachments(image),
        file(manifest),
        trust,
        workspace.permissions().principal().trusts(trust),
        Derivation.in(entry.fields()).command());
  }

  private VersionDetails.@Nullable FileDetails file(Fingerprint manifest) throws IOException {
    Fingerprint recipe = ImageManifest.get(workspace.objects(), manifest).file();
    if (recipe == null) {
      return null;
    }
    FileRecipe file = FileRecipe.get(workspace.objects(), recipe);
    return new VersionDetails.FileDetails(file.format(), file.size(), file.sha256().toHex());
  }

  private List<ListedFile> attachments(StoredImage image) throws IOException {
    List<ListedFile> listed = new ArrayList<>();
    FileSystemManifest tree = image.attachments();
    if (tree != null) {
      new FileLister(workspace.objects()).list(MountedPath.top(tree), true, listed::add);
      listed.removeIf(file -> file.type() != FileType.FILE);
    }
    return listed;
  }

  /** A disk with its partitions, and after them the volumes and the files that begin on it. */
  private static VersionDetails.DiskDetails describe(
      StoredImage image,
      StoredDisk disk,
      @Nullable String target,
      byte @Nullable [] sha256,
      GuestFileSystems.@Nullable Root root)
      throws IOException {
    List<VersionDetails.PartitionDetails> partitions = new ArrayList<>();
    for (StoredPlace place : image.places()) {
      if (place.disk() == disk.number()) {
        boolean isRoot = root != null && place.name().equals(root.named().partition());
        partitions.add(describe(place, isRoot ? root : null));
      }
    }
    return new VersionDetails.DiskDetails(
        disk.name(),
        disk.manifest().size(),
        disk.manifest().scheme(),
        sha256 == null ? null : HexFormat.of().formatHex(sha256),
        disk.manifest().problems().stream().map(NoteText::of).toList(),
        partitions,
        disk.manifest().sectorBytes(),
        target);
  }

  private static VersionDetails.PartitionDetails describe(
      StoredPlace place, GuestFileSystems.@Nullable Root root) {
    return new VersionDetails.PartitionDetails(
        place.name(),
        place.kind(),
        place.offset(),
        place.length(),
        place.type(),
        place.uuid(),
        place.label(),
        place.segments(),
        describe(place.fileSystem(), place.signature()),
        root != null,
        NoteText.of(place.problem()),
        root == null ? null : root.directory());
  }

  private static VersionDetails.@Nullable FileSystemDetails describe(
      @Nullable FileSystemManifest fs, @Nullable String signature) {
    if (fs != null) {
      return new VersionDetails.FileSystemDetails(
          fs.type(),
          true,
          fs.uuid(),
          fs.label(),
          fs.blockSize(),
          fs.files(),
          fs.directories(),
          fs.notes().stream().map(NoteText::of).toList());
    }
    return signature == null
        ? null
        : new VersionDetails.FileSystemDetails(signature, false, null, null, 0, 0, 0, List.of());
  }
}
