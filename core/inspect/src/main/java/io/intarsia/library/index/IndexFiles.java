package io.intarsia.library.index;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.Image;
import io.intarsia.catalog.Version;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.Store;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The file index in the store's {@code search/} directory. It is extended to the versions that a
 * search covers, and rebuilt where it is missing or damaged. Only one process writes it at a time;
 * the others extend a temporary copy.
 */
public final class IndexFiles {

  /** Removed versions may outnumber existing ones by this many before the index is rebuilt. */
  private static final int REMOVED_VERSIONS = 100;

  private final BlobStore blobs;
  private final ObjectSource objects;
  private final @Nullable Coordination coordination;

  /** Writes nothing unless {@code writable}. */
  public IndexFiles(Store store, boolean writable) {
    this.blobs = store.parts().blobs();
    this.objects = store.reader()::readObject;
    this.coordination = writable ? store.parts().coordination() : null;
  }

  /** An index that contains at least these versions. */
  public static FileIndex of(Workspace workspace, List<VersionFinder.Found> versions)
      throws IOException {
    List<Fingerprint> manifests = versions.stream().map(VersionFinder.Found::manifest).toList();
    return new IndexFiles(workspace.store(), workspace.isWritable())
        .with(manifests, () -> workspace.read(Catalog::roots).size());
  }

  /** The index of a store with all versions that there are. */
  public static FileIndex of(Workspace workspace) throws IOException {
    List<VersionFinder.Found> versions =
        workspace.read(catalog -> {
          List<VersionFinder.Found> all = new ArrayList<>();
          for (Image image : catalog.images()) {
            for (Version version : catalog.versions(image.id(), false)) {
              all.add(new VersionFinder.Found(image, version));
            }
          }
          return all;
        });
    return of(workspace, versions);
  }

  /** Deletes the index, which also has the file names of removed versions. */
  public static void delete(Store store) throws IOException {
    try (var _ = store.parts().coordination().lock(Coordination.Lock.SEARCH)) {
      PartFiles.delete(store.parts().blobs());
    }
  }

  /**
   * An index that contains at least the given versions.
   *
   * @param manifests the versions' manifests, with similar ones adjacent
   * @param versionCount counts the versions in the store, if the index must be extended
   */
  public FileIndex with(Collection<Fingerprint> manifests, IoSupplier<Integer> versionCount)
      throws IOException {
    FileIndex index = PartFiles.read(blobs);
    if (manifests.stream().map(index::version).allMatch(Objects::nonNull)) {
      return index;
    }
    try (Coordination.Held lock =
        coordination == null ? null : coordination.tryLock(Coordination.Lock.SEARCH)) {
      if (lock != null) {
        boolean isStale = index.versions() > 2 * versionCount.get() + REMOVED_VERSIONS;
        index.close();
        index = isStale ? new FileIndex() : PartFiles.read(blobs);
      }
      extend(index, new PartFiles(blobs, index, lock != null), manifests);
      return index;
    } catch (IOException | RuntimeException e) {
      index.close();
      throw e;
    }
  }

  private void extend(FileIndex index, PartFiles files, Collection<Fingerprint> manifests)
      throws IOException {
    IndexUpdate growth = new IndexUpdate(objects, index, files);
    IndexedVersion similar = null;
    for (Fingerprint manifest : manifests) {
      if (index.version(manifest) == null) {
        growth.add(manifest, similar);
      }
      similar = index.version(manifest);
    }
    files.finish();
  }
}
