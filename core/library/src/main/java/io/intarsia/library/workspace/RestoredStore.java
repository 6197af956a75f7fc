package io.intarsia.library.workspace;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.store.RecordLog;
import io.intarsia.store.StoreLocation;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * A store of several hosts whose records were restored from a backup, as this host finds it: its
 * catalog knows records that never were, whose numbers others get.
 */
record RestoredStore(
    StoreLocation location, StoreCatalog storeCatalog, Catalog catalog, RecordLog records) {

  /** Whether the last record that the catalog knows is none of the store. */
  boolean isEarlier() throws IOException {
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

  /** Makes the catalog anew if the store is of an earlier time. Under the commit lock. */
  void follow() throws IOException {
    if (isEarlier()) {
      for (LiveEntry live : catalog.liveImages()) {
        if (!isStored(live.id())) {
          setAside(live.id());
        }
      }
      storeCatalog.setBack(records);
    }
  }

  /** Keeps what was written to a live image from the next one that gets its number. */
  private void setAside(long live) throws IOException {
    Path written = location.directory().resolve("live").resolve(Long.toString(live));
    if (Files.exists(written)) {
      Files.move(written, written.resolveSibling(live + ".lost-" + System.currentTimeMillis()));
    }
  }
}
