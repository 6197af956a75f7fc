package io.intarsia.library.tree;

import io.intarsia.bytes.ByteSource;
import io.intarsia.catalog.Image;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.manifest.ContentId;
import io.intarsia.library.manifest.DirectoryEntry;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.rights.ReadableVersions;
import io.intarsia.library.view.ContentDigests;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Access to the file trees of all versions. Directories are readable as long as their version
 * exists; files that are already open stay readable. Thread-safe.
 */
public final class OpenTrees implements AutoCloseable {
  private final TreeSource source;
  private final TreeCache cache = new TreeCache();

  OpenTrees(TreeSource source) {
    this.source = source;
  }

  /** Returns the trees of a version, reading only its manifests. */
  public StoredVersion version(ImageReference image) throws IOException {
    return new StoredVersion(source.find(image), this);
  }

  /** The users and groups that may read all versions of each image, by its name. */
  public Map<String, Set<String>> readers() throws IOException {
    if (!(source instanceof StoreTrees store)) {
      throw new LibraryException("only a server knows who may read its images");
    }
    return store
        .library()
        .call(workspace ->
            workspace.read(catalog -> {
              ReadableVersions readable = workspace.readable(catalog);
              Map<String, Set<String>> readers = new HashMap<>();
              for (Image image : readable.views(catalog.images())) {
                readers.put(image.name(), readable.grantsForAllVersions(image).keySet());
              }
              return readers;
            }));
  }

  /** Opens a regular file; symbolic links are followed inside the image. */
  public ByteSource open(PathReference path) throws IOException {
    TreeSource.Found found = source.find(path.image());
    DirectoryEntry file = new StoredVersion(found, this).paths().requireFile(path);
    Closeable kept = keep(found.manifest());
    try {
      return new StoredFile(found.name(), reader(), kept, cache, file.content(), file.size());
    } catch (IOException | RuntimeException | Error e) {
      kept.close();
      throw e;
    }
  }

  void prefetch(List<ContentId> contents) throws IOException {
    source.prefetch(contents);
  }

  ChunkReader reader() {
    return source.reader();
  }

  /** The SHA-256 of a content that was stored without it, if it was computed since. */
  Optional<String> cachedSha256(ContentId content) throws IOException {
    return source instanceof StoreTrees store
        ? store
            .library()
            .call(workspace -> Optional.ofNullable(new ContentDigests(workspace).cached(content)))
        : Optional.empty();
  }

  TreeCache cache() {
    return cache;
  }

  /** Protects a version's data from garbage collection until the result is closed. */
  Closeable keep(Fingerprint imageManifest) throws IOException {
    return source.keep(imageManifest);
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
