package io.intarsia.server.attention;

import io.intarsia.library.overview.StoreUse;
import java.time.Instant;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** The room on the disk of a store, and how long it lasts. */
public record Room(long freeBytes, long totalBytes, Growth growth) {
  /** Time enough to order a disk. */
  private static final int SOON_DAYS = 30;

  private static final int LOW_PERCENT = 5;
  private static final long PLENTY_BYTES = 50L << 30;

  /** That of a store; null in a cluster. */
  public static @Nullable Room of(StoreUse use, Instant now) {
    StoreUse.Disk disk = use.disk();
    return disk == null
        ? null
        : new Room(disk.freeBytes(), disk.totalBytes(), Growth.of(use.versions(), now));
  }

  /**
   * The day on which the disk is full if the store goes on to grow like this; null if that is years
   * away.
   */
  public @Nullable LocalDate full() {
    return growth.full(freeBytes);
  }

  boolean isFullSoon() {
    LocalDate full = full();
    return full != null && !full.isAfter(growth.today().plusDays(SOON_DAYS));
  }

  /** Other programs fill the disk, too, so this does not ask how the store grows. */
  boolean isLow() {
    return freeBytes < Math.min(PLENTY_BYTES, totalBytes / 100 * LOW_PERCENT);
  }
}
