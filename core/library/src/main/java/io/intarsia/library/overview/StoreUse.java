package io.intarsia.library.overview;

import io.intarsia.store.StoreLocation;
import java.io.IOException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The space usage and health of a store.
 *
 * @param history daily samples, oldest first
 * @param disk the disk that contains the store; null for a cluster, whose bucket has no known size
 * @param damagedPacks according to the last verification, including packs whose damage affects no
 *     version
 */
public record StoreUse(List<UsageSample> history, @Nullable Disk disk, int damagedPacks) {
  /** The size of a file system. */
  public record Disk(long freeBytes, long totalBytes) {
    static @Nullable Disk of(StoreLocation location) throws IOException {
      if (location.host() != null) {
        return null;
      }
      FileStore disk = Files.getFileStore(location.directory());
      return new Disk(disk.getUsableSpace(), disk.getTotalSpace());
    }
  }
}
