package io.intarsia.library.overview;

import io.intarsia.bytes.file.LowSpace;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/**
 * The free space on a store's disk, and how long it will last.
 *
 * @param full the day on which the disk will be full; null if that is unknown or years away
 * @param bytesPerDay the rate at which it fills
 */
public record DiskSpace(
    long freeBytes, long totalBytes, @Nullable LocalDate full, long bytesPerDay) {
  /** Enough time to order a disk. */
  private static final int SOON_DAYS = 30;

  /** Returns null for a cluster. */
  public static @Nullable DiskSpace of(StoreUse use, LocalDate today) {
    StoreUse.Disk disk = use.disk();
    if (disk == null) {
      return null;
    }
    Forecast forecast = Forecast.of(use.history(), today);
    long free = disk.freeBytes();
    return forecast == null
        ? new DiskSpace(free, disk.totalBytes(), null, 0)
        : new DiskSpace(free, disk.totalBytes(), forecast.full(free), forecast.diskBytesPerDay());
  }

  public boolean isFullSoon() {
    return full != null && freeBytes / bytesPerDay <= SOON_DAYS;
  }

  /** Does not depend on the store's growth, because other programs can fill the disk too. */
  public boolean isLow() {
    return LowSpace.isLow(freeBytes, totalBytes);
  }
}
