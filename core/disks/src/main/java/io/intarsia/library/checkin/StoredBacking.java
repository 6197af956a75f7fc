package io.intarsia.library.checkin;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.CoarseRanges;
import io.intarsia.bytes.IoFunction;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.formats.image.BackingNotAllowedException;
import io.intarsia.formats.image.DiskImage;
import io.intarsia.formats.image.mapped.MappedDisk;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.DiskSession;
import io.intarsia.library.view.OpenDisk;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Uses a stored version as the backing disk of an overlay, so that the backing file itself is not
 * needed.
 */
final class StoredBacking implements BackingFiles, AutoCloseable {
  private final Workspace workspace;
  private final VersionFinder.Found version;
  private final BackingFiles files;
  private final ByteSource disk;
  private boolean used;

  private StoredBacking(
      Workspace workspace, VersionFinder.Found version, BackingFiles files, ByteSource disk) {
    this.workspace = workspace;
    this.version = version;
    this.files = files;
    this.disk = disk;
  }

  /** Opens a single-disk version; {@code files} opens any other files that the image names. */
  static StoredBacking open(Workspace workspace, ImageReference reference, BackingFiles files)
      throws IOException {
    VersionFinder.Found version = VersionFinder.version(workspace, reference);
    Fingerprint manifest = version.manifest();
    int disks = StoredImage.of(workspace.objects(), manifest).disks().size();
    if (disks != 1) {
      throw new LibraryException(
          version.name()
              + " has "
              + disks
              + " disks; --backing requires a version with a single disk");
    }
    ByteSource disk = OpenDisk.open(workspace, DiskSession.forTask(), manifest.toHex(), 0);
    return new StoredBacking(workspace, version, files, disk);
  }

  @Override
  public Backing open(String name) throws IOException {
    return files.open(name);
  }

  @Override
  public @Nullable ByteSource below() {
    used = true;
    return disk;
  }

  /** Opens an image on this disk. */
  DiskImage open(IoFunction<BackingFiles, DiskImage> opening, String file) throws IOException {
    try {
      DiskImage image = opening.apply(this);
      if (used && image.disk() instanceof MappedDisk) {
        return image;
      }
      image.close();
    } catch (BackingNotAllowedException e) {
      if (used) {
        throw e; // it needs another file besides its backing file
      }
    }
    throw new LibraryException(
        file + " is not a qcow2 overlay with a backing file; omit --backing");
  }

  /** The incremental base for an image that was opened on this disk. */
  ChangedBase base(DiskImage image) throws IOException {
    MappedDisk overlay = (MappedDisk) image.disk();
    // Listed once, since each search in the overlay's tables walks to the next changed cluster.
    CoarseRanges allocated = new CoarseRanges(ChangedBase.MAX_RANGES);
    for (long from = overlay.nextOwn(0); from < overlay.size(); ) {
      long to = overlay.nextBelow(from);
      allocated.add(from, to);
      from = overlay.nextOwn(to);
    }
    return new ChangedBase(
        workspace,
        version.manifest(),
        ChangedBase.oneDisk(overlay, 0, ChangedRanges.of(allocated.list(), overlay.size())),
        version.version().id());
  }

  @Override
  public void close() throws IOException {
    disk.close();
  }
}
