package io.intarsia.library.overview;

import io.intarsia.store.StoreBackend;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The space usage and health of a store.
 *
 * @param versions all existing versions, including those of the live directory
 * @param disk the disk that contains the store; null for a cluster, whose bucket has no known size
 * @param damagedPacks according to the last verification, including packs whose damage affects no
 *     version
 * @param history daily samples, oldest first
 */
public record StoreUse(
    List<Added> versions, @Nullable Disk disk, int damagedPacks, List<UsageSample> history) {
  /** What a version has added to the store. */
  public record Added(long imageId, Instant time, long virtualBytes, long storedBytes) {}

  /** The size of a file system. */
  public record Disk(long freeBytes, long totalBytes) {
    static @Nullable Disk of(StoreBackend location) throws IOException {
      if (location.host() != null) {
        return null;
      }
      FileStore disk = Files.getFileStore(location.directory());
      return new Disk(disk.getUsableSpace(), disk.getTotalSpace());
    }
  }
}
