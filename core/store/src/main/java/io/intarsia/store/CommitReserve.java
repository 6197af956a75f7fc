package io.intarsia.store;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.store.cache.SpaceWatch;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Space on a cluster's host that is released when other programs have filled its disk. A commit
 * needs it for a new overlay layer and for the catalog.
 *
 * @param isKept whether this process also creates the reserve
 */
public record CommitReserve(Path directory, boolean isKept) implements SpaceWatch.Cache {
  /** VMs must leave this much free, or they would take the reserve once it is released. */
  public static final int BYTES = 8 << 20;

  private static final int FULL_BYTES = 1 << 20;

  @Override
  public long shrink() {
    Reserve reserve = new FileReserve(directory.resolve(FileReserve.FILE), BYTES);
    long freeBytes = directory.toFile().getUsableSpace();
    try {
      if (freeBytes < FULL_BYTES) {
        reserve.release();
      } else if (isKept && freeBytes > 3L * BYTES) {
        reserve.restore();
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot change the space reserve", e);
    }
    return freeBytes;
  }
}
