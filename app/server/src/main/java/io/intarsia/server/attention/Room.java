package io.intarsia.server.attention;

import io.intarsia.library.overview.StoreUse;
import java.time.Instant;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** The free space on a store's disk, and how long it will last. */
public record Room(long freeBytes, long totalBytes, Growth growth) {
  /** Enough time to order a disk. */
  private static final int SOON_DAYS = 30;

  private static final int LOW_PERCENT = 5;
  private static final long PLENTY_BYTES = 50L << 30;

  /** Returns null for a cluster. */
  public static @Nullable Room of(StoreUse use, Instant now) {
    StoreUse.Disk disk = use.disk();
    return disk == null
        ? null
        : new Room(disk.freeBytes(), disk.totalBytes(), Growth.of(use.versions(), now));
  }

  /**
   * The day on which the disk will be full at the current growth rate; null if that is years away.
   */
  public @Nullable LocalDate full() {
    return growth.full(freeBytes);
  }

  boolean isFullSoon() {
    LocalDate full = full();
    return full != null && !full.isAfter(growth.today().plusDays(SOON_DAYS));
  }

  /** Ignores the store's growth, because other programs also fill the disk. */
  boolean isLow() {
    return freeBytes < Math.min(PLENTY_BYTES, totalBytes / 100 * LOW_PERCENT);
  }
}
