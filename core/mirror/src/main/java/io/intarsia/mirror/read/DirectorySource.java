package io.intarsia.mirror.read;

import io.intarsia.store.ServicePaths;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreFile;
import io.intarsia.store.blob.Blob;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.error.UnreadableException;
import io.intarsia.store.record.Checkpoint;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A mirror in a directory of this host, which needs no rclone. */
public record DirectorySource(Path root) implements MirrorSource {
  @Override
  public Map<String, Listed> listMetadata() throws IOException {
    List<String> files = new ArrayList<>(StoreFile.mirroredNames());
    files.add(MirrorListing.LAST_RECORD);
    files.addAll(blobs().list(Checkpoint.FOLDER));
    files.addAll(blobs().list(ServicePaths.FOLDER));
    files.removeIf(StoreFile.MANIFEST_COPY::matches);
    return describe(files);
  }

  @Override
  public Map<String, Listed> listRecords() throws IOException {
    return describe(blobs().list(StoreFile.RECORD.folder()));
  }

  @Override
  public Map<String, Long> lookUp(List<String> files) throws IOException {
    Map<String, Long> sizes = new HashMap<>();
    describe(files).forEach((file, listed) -> sizes.put(file, listed.size()));
    return sizes;
  }

  @Override
  public Map<String, Long> list(String folder) throws IOException {
    Map<String, Long> sizes = new HashMap<>();
    describe(blobs().list(folder))
        .forEach(
            (file, listed) -> sizes.put(file.substring(file.lastIndexOf('/') + 1), listed.size()));
    return sizes;
  }

  private Map<String, Listed> describe(List<String> files) throws IOException {
    BlobStore blobs = blobs();
    Map<String, Listed> found = new HashMap<>();
    for (String file : files) {
      try {
        found.put(file, new Listed(blobs.size(file), Long.toHexString(blobs.stamp(file))));
      } catch (NoSuchFileException e) {
        // It is optional, or an update has just deleted it.
      }
    }
    return found;
  }

  private BlobStore blobs() {
    return StoreBackend.of(root).blobs();
  }

  @Override
  public byte[] read(String file, long position, int length) throws IOException {
    try (Blob blob = blobs().open(file)) {
      byte[] bytes = new byte[length];
      blob.read(position, bytes, 0, length);
      return bytes;
    }
  }

  @Override
  public byte[] readAll(String file, int size) throws IOException {
    return Blobs.readAll(blobs(), file, size);
  }

  @Override
  public void explainFailure(Range range, List<Range> similar) throws IOException {
    try {
      read(range.file(), range.position(), range.length());
    } catch (NoSuchFileException e) {
      return; // the disk may have been unmounted, so the next listing decides
    } catch (AccessDeniedException e) {
      throw new UnreadableException(range.file(), new IOException("permission denied", e));
    }
  }

  @Override
  public int transfers() {
    return 4;
  }

  @Override
  public String toString() {
    return root.toString();
  }
}
