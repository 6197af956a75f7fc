package io.intarsia.library.workspace;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.store.RecordLog;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * Handles a shared store whose records were restored from a backup. This host's catalog then
 * contains records that no longer exist, and whose numbers will be reused.
 */
record RestoredStore(
    StoreBackend location, StoreCatalog storeCatalog, Catalog catalog, RecordLog records) {

  /** Whether the catalog's last record does not exist in the store. */
  boolean isBehindCatalog() throws IOException {
    long last = catalog.lastRecord();
    return last > 0 && !isStored(last);
  }

  private boolean isStored(long number) throws IOException {
    byte[] known = catalog.record(number);
    try {
      return known == null || Arrays.equals(known, records.read(number));
    } catch (DamagedException e) {
      return records.exists(number);
    }
  }

  /**
   * Rebuilds the catalog if the store was restored to an earlier state. Requires the commit lock.
   */
  void rollBackCatalog() throws IOException {
    if (isBehindCatalog()) {
      for (LiveEntry live : catalog.liveImages()) {
        LostCommit.save(location, live, storeCatalog.cipher());
        if (!isStored(live.id())) {
          moveAside(live.id());
        }
      }
      storeCatalog.rollBack(records);
    }
  }

  /**
   * Moves a live image's data aside, so that the next live image with its number does not inherit
   * it.
   */
  private void moveAside(long live) throws IOException {
    Path written = location.directory().resolve("live").resolve(Long.toString(live));
    if (Files.exists(written)) {
      Files.move(written, written.resolveSibling(live + ".lost-" + System.currentTimeMillis()));
    }
  }
}
