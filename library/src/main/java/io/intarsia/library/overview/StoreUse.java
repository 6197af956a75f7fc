package io.intarsia.library.overview;

import io.intarsia.catalog.VersionSizes;
import io.intarsia.library.workspace.Workspace;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What takes the room of a store.
 *
 * @param versions all that exist, also those of the live directory
 * @param disk that the store lies on; null for a cluster, whose bucket does not say its size
 */
public record StoreUse(List<Added> versions, @Nullable Disk disk) {
  /** What a version has added to the store. */
  public record Added(long imageId, Instant time, long virtualBytes, long storedBytes) {}

  /** The size of a file system. */
  public record Disk(long freeBytes, long totalBytes) {}

  /** Counts it. Only users who may know of all images may. */
  public static StoreUse of(Workspace workspace) throws IOException {
    workspace.rights().requireOverview();
    List<Added> versions =
        workspace.read(catalog -> {
          List<Added> all = new ArrayList<>();
          catalog.eachVersion(version -> {
            if (version.present()) {
              VersionSizes sizes = version.sizes();
              all.add(
                  new Added(
                      version.id().imageId(),
                      version.created(),
                      sizes.virtualBytes(),
                      sizes.storedBytes()));
            }
          });
          return all;
        });
    if (workspace.location().host() != null) {
      return new StoreUse(versions, null);
    }
    FileStore disk = Files.getFileStore(workspace.directory());
    return new StoreUse(versions, new Disk(disk.getUsableSpace(), disk.getTotalSpace()));
  }
}
