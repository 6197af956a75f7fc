package io.intarsia.library.view;

import io.intarsia.catalog.Version;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.error.DamagedVersionException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.history.BackupDisks;
import io.intarsia.library.manifest.FileSystemManifest;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.error.MissingChunkException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the disks of an image's backups from their attachments. */
public final class AttachedDisks implements BackupDisks {
  /** {@code Library.cat}. */
  @FunctionalInterface
  public interface Cat {
    void cat(PathReference file, OutputStream out) throws IOException;
  }

  @FunctionalInterface
  private interface Attachments {
    String text(ImageReference version, String attachment) throws IOException;
  }

  /** libvirt writes the VM's own UUID before any other. */
  private static final Pattern UUID = Pattern.compile("<uuid>([^<]{1,36})</uuid>");

  private final String image;
  private final Attachments attachments;

  private AttachedDisks(String image, Attachments attachments) {
    this.image = image;
    this.attachments = attachments;
  }

  /** Reads only the attachments, and none of the disks' manifests. */
  public static BackupDisks of(Workspace workspace, String image) {
    return new AttachedDisks(
        image,
        (version, attachment) -> {
          Fingerprint manifest =
              VersionFinder.version(workspace, workspace.intactCatalog(), version).manifest();
          return text(workspace, manifest, attachment);
        });
  }

  private static String text(Workspace workspace, Fingerprint manifest, String attachment)
      throws IOException {
    Fingerprint tree = ImageManifest.get(workspace.objects(), manifest).attachments();
    return tree == null
        ? ""
        : DiskNames.read(
            workspace.store().reader(),
            FileSystemManifest.get(workspace.objects(), tree),
            attachment);
  }

  /** Reads through a library, which may be that of a server. */
  public static BackupDisks of(Cat library, String image) {
    return new AttachedDisks(
        image,
        (version, attachment) -> {
          byte[] path = attachment.getBytes(StandardCharsets.UTF_8);
          ByteArrayOutputStream bytes = new ByteArrayOutputStream();
          library.cat(new PathReference(version, StoredFileSystems.ATTACHMENTS, path), bytes);
          return bytes.size() > Attachment.MAX_BYTES ? "" : bytes.toString(StandardCharsets.UTF_8);
        });
  }

  /** Like {@link #vm(int)}, for a version that may have been removed. */
  public static String vm(Workspace workspace, Version version) throws IOException {
    Fingerprint manifest = Fingerprint.read(version.manifest(), 0);
    return new AttachedDisks("removed", (_, attachment) -> text(workspace, manifest, attachment))
        .vm((int) version.id().number());
  }

  /** The number of the disk that a backup has read from a live image; negative if there is none. */
  public static int diskOfLiveImage(Workspace workspace, Fingerprint manifest, String live)
      throws IOException {
    String metadata = text(workspace, manifest, DiskNames.METADATA);
    String target = metadata.contains(live) ? DiskNames.ofLiveImage(metadata, live) : null;
    return target == null ? -1 : DiskNames.parse(metadata).indexOf(target);
  }

  @Override
  public String vm(int version) throws IOException {
    Matcher uuid = UUID.matcher(read(version, DiskNames.DEFINITION));
    return uuid.find() ? uuid.group(1) : "";
  }

  @Override
  public Set<String> stored(int version) throws IOException {
    return Set.copyOf(DiskNames.parse(read(version, DiskNames.METADATA)));
  }

  @Override
  public Set<String> defined(int version) throws IOException {
    return Set.copyOf(DiskNames.parse(read(version, DiskNames.DEFINITION)));
  }

  private String read(int version, String attachment) throws IOException {
    try {
      return attachments.text(new ImageReference(image, version), attachment);
    } catch (NotFoundException
        | DamagedVersionException
        | DamagedException
        | MissingChunkException
        | InvalidObjectException e) {
      return "";
    }
  }
}
