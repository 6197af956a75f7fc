package io.intarsia.directory.storing;

import io.intarsia.bytes.ByteSource;
import io.intarsia.directory.files.Sealed;
import io.intarsia.directory.files.StoredFiles;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.ChangedRanges;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.checkin.FreeSpace;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.OpenDisk;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * The directory's contents, each a version of one private image.
 *
 * <p>The library acts as the owner of the image.
 */
public record StoredVersions(Library library, String image) implements StoredFiles {
  @Override
  public ByteSource open(int version) throws IOException {
    return OpenDisk.forVm(library.openDisk(new ImageReference(image, version), 0));
  }

  /** Stores bytes; the content has the number {@code id}. */
  StoredContent store(long id, ByteSource bytes, Progress progress) throws IOException {
    return store(id, new ChangedDisk(bytes, null, 0, new AllChanged(bytes.size())), progress);
  }

  /** Stores a file's overlay on top of the stored content {@code base}. */
  StoredContent store(long id, Sealed file, StoredContent base, Progress progress)
      throws IOException {
    if (file.bytes().size() < base.size()) {
      return store(id, file.bytes(), progress);
    }
    return store(id, new ChangedDisk(file.bytes(), base.manifest(), 0, file), progress);
  }

  /** References the disk of any version, without reading it. */
  StoredContent keep(long id, ImageReference version, Progress progress) throws IOException {
    String manifest = library.show(version).summary().id();
    try (ByteSource disk = library.openDisk(manifest, 0)) {
      return store(id, new ChangedDisk(disk, manifest, 0, new Unchanged(disk.size())), progress);
    }
  }

  private StoredContent store(long id, ChangedDisk disk, Progress progress) throws IOException {
    CheckInRequest request =
        new CheckInRequest(
            null, image, null, null, FreeSpace.KEEP, Set.of(), true, List.of(), null);
    CheckInResult result = library.checkIn(disk, request, progress);
    return new StoredContent(
        id, 0, result.version(), result.id(), disk.disk().size(), result.dataBytes());
  }

  /** Removes an unused content, if it exists. */
  void remove(StoredContent content) throws IOException {
    if (content.version() != 0) {
      try {
        library.remove(new ImageReference(image, content.version()), false);
      } catch (NoSuchVersionException e) {
        return;
      }
    }
  }

  /** Removes versions that a dead process stored but did not record. */
  void removeAllBut(Set<Integer> versions) throws IOException {
    if (library.list().stream().noneMatch(known -> known.name().equals(image))) {
      return;
    }
    for (var version : library.versions(image)) {
      if (!versions.contains(version.version())) {
        library.remove(new ImageReference(image, version.version()), false);
      }
    }
  }

  /** Frees the space of removed contents. */
  void collect(Progress progress) throws IOException {
    library.gc(false, progress);
  }

  private record AllChanged(long size) implements ChangedRanges {
    @Override
    public long nextChanged(long offset) {
      return offset;
    }

    @Override
    public long nextSame(long offset) {
      return size;
    }
  }
}
