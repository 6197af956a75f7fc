package io.intarsia.library.view;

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
import java.util.List;
import java.util.Set;

/** Reads the disks of an image's backups from their attachments. */
public final class AttachedDisks implements BackupDisks {
  /** {@code Library.cat}. */
  @FunctionalInterface
  public interface Cat {
    void cat(PathReference file, OutputStream out) throws IOException;
  }

  @FunctionalInterface
  private interface Targets {
    List<String> in(ImageReference version, String attachment) throws IOException;
  }

  private final String image;
  private final Targets targets;

  private AttachedDisks(String image, Targets targets) {
    this.image = image;
    this.targets = targets;
  }

  /** Reads only the attachments, and none of the disks' manifests. */
  public static BackupDisks of(Workspace workspace, String image) {
    return new AttachedDisks(
        image,
        (version, attachment) -> {
          Fingerprint manifest =
              VersionFinder.version(workspace, workspace.intactCatalog(), version).manifest();
          Fingerprint tree = ImageManifest.get(workspace.objects(), manifest).attachments();
          return tree == null
              ? List.of()
              : DiskNames.read(
                  workspace.store().reader(),
                  FileSystemManifest.get(workspace.objects(), tree),
                  attachment);
        });
  }

  /** Reads through a library, which may be that of a server. */
  public static BackupDisks of(Cat library, String image) {
    return new AttachedDisks(
        image,
        (version, attachment) -> {
          byte[] path = attachment.getBytes(StandardCharsets.UTF_8);
          ByteArrayOutputStream bytes = new ByteArrayOutputStream();
          library.cat(new PathReference(version, StoredFileSystems.ATTACHMENTS, path), bytes);
          return bytes.size() > Attachment.MAX_BYTES
              ? List.of()
              : DiskNames.parse(bytes.toString(StandardCharsets.UTF_8));
        });
  }

  @Override
  public Set<String> stored(int version) throws IOException {
    return read(version, DiskNames.METADATA);
  }

  @Override
  public Set<String> defined(int version) throws IOException {
    return read(version, DiskNames.DEFINITION);
  }

  private Set<String> read(int version, String attachment) throws IOException {
    try {
      return Set.copyOf(targets.in(new ImageReference(image, version), attachment));
    } catch (NotFoundException
        | DamagedVersionException
        | DamagedException
        | MissingChunkException
        | InvalidObjectException e) {
      return Set.of();
    }
  }
}
