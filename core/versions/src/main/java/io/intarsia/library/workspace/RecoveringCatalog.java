package io.intarsia.library.workspace;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogDamagedException;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.CatalogFullException;
import io.intarsia.catalog.CatalogReadOnlyException;
import io.intarsia.catalog.CatalogTooNewException;
import io.intarsia.catalog.CatalogTooOldException;
import io.intarsia.catalog.Catalogs;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.store.RecordLog;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A workspace's catalog, kept up to date with the records. If its file is unusable, it is rebuilt
 * in memory. After a key rotation, it is replaced by the catalog of the new key. {@link Workspace}
 * documents the operations. Not thread-safe.
 */
final class RecoveringCatalog {
  private final StoreBackend location;
  private final OpenedKeys keys;
  private final StoreCatalog storeCatalog;
  private final ImagePermissions permissions;
  private final BooleanSupplier writable;

  /**
   * Shared by a library's workspaces, so that only one of them reads all records for a new host.
   */
  private final Object opening;

  private final Map<String, DamagedException> recordDamages = new TreeMap<>();

  /** The catalogs of older keys, which the current call may still be reading. */
  private final List<Catalog> retired = new ArrayList<>();

  private @Nullable Catalog catalog;
  private int catalogEpoch;
  private @Nullable CatalogException catalogDamage;
  private boolean inMemory;
  private boolean mayBeBehind;

  RecoveringCatalog(
      StoreBackend location,
      OpenedKeys keys,
      StoreCatalog storeCatalog,
      ImagePermissions permissions,
      BooleanSupplier writable,
      Object opening) {
    this.opening = opening;
    this.location = location;
    this.keys = keys;
    this.storeCatalog = storeCatalog;
    this.permissions = permissions;
    this.writable = writable;
  }

  RecordLog records() throws IOException {
    return Store.records(location, keys.get(), damage -> recordDamages.put(damage.file(), damage));
  }

  /** The damage to the catalog and the records that was worked around. */
  List<IOException> damages() {
    List<IOException> damages = new ArrayList<>();
    if (catalogDamage != null) {
      damages.add(catalogDamage);
    }
    damages.addAll(recordDamages.values());
    return damages;
  }

  Catalog get() throws IOException {
    if (catalog != null && catalogEpoch != storeCatalog.epoch()) {
      retired.add(catalog);
      forget();
    }
    if (catalog == null) {
      try {
        Catalog opened = openFile();
        catalog = opened;
        catalogEpoch = storeCatalog.epoch();
        RecordLog records = records();
        if (writable.getAsBoolean()) {
          RecordBackfill.complete(opened, records);
        }
        synchronized (opening) {
          if (opened.lastRecord() == 0) {
            requireNoGap(records);
          }
          CatchUp.run(opened, records);
        }
        mayBeBehind = false;
        deleteOlder();
      } catch (DamagedException e) {
        close(); // or the next call would take the state before the damage for the current one
        throw e;
      } catch (CatalogFullException | CatalogReadOnlyException | CatalogTooOldException e) {
        DebugLog.ignored("cannot open the catalog, so it is rebuilt in memory", e);
        return rebuildInMemory(records());
      } catch (CatalogDamagedException | CatalogTooNewException e) {
        DebugLog.ignored("cannot read the catalog, so it is rebuilt", e);
        return recoverFrom(e);
      }
    } else if (mayBeBehind) {
      mayBeBehind = false;
      try {
        rollBackIfRestored(catalog);
        // a node without its database may know fewer records than the catalog has
        CatchUp.run(catalog, records());
      } catch (CatalogFullException | CatalogReadOnlyException e) {
        DebugLog.ignored("cannot update the catalog, so it is rebuilt in memory", e);
        return rebuildInMemory(records());
      }
    }
    return catalog;
  }

  /** A rotation deletes them only on its own host, and only if it is not killed. */
  private void deleteOlder() {
    try {
      if (catalogEpoch > 1 && writable.getAsBoolean()) {
        storeCatalog.deleteOlder();
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot delete the catalogs of older keys", e);
    }
  }

  /** Comes before filling a new catalog: a partly filled one would later pass for complete. */
  private static void requireNoGap(RecordLog records) throws IOException {
    long last = 0;
    while (records.exists(last + 1)) {
      last++;
    }
    records.requireNoGap(last);
  }

  void beginCall() {
    mayBeBehind = location.host() != null;
    storeCatalog.keysChanged();
  }

  void endCall() throws IOException {
    while (!retired.isEmpty()) {
      retired.removeLast().close();
    }
  }

  Catalog requireIntact() throws IOException {
    Catalog opened = get();
    if (catalogDamage != null) {
      throw catalogDamage;
    }
    return opened;
  }

  <T extends @Nullable Object> T read(Workspace.CatalogReading<T> reading) throws IOException {
    try {
      return reading.read(get());
    } catch (CatalogDamagedException e) {
      if (inMemory) {
        throw e;
      }
      DebugLog.retry("the catalog is damaged", e);
      return reading.read(recoverFrom(e));
    }
  }

  byte[] readRecord(long number) throws IOException {
    try {
      return records().read(number);
    } catch (DamagedException e) {
      byte[] copy =
          read(catalog -> Optional.ofNullable(catalog.record(number))).orElseThrow(() -> e);
      recordDamages.put(e.file(), e);
      return copy;
    }
  }

  Catalog caughtUp(RecordLog records) throws IOException {
    // A commit must reach the catalog that others read. Its lock keeps further rotations out.
    storeCatalog.keysChanged();
    try {
      Catalog current = get();
      if (location.host() != null) {
        new RestoredStore(location, storeCatalog, current, records).rollBackCatalog();
      }
      CatchUp.whole(current, records);
      return current;
    } catch (CatalogFullException | CatalogReadOnlyException e) {
      DebugLog.ignored("cannot update the catalog, so it is rebuilt in memory", e);
      return rebuildInMemory(records);
    }
  }

  boolean isInMemory() {
    return inMemory;
  }

  Catalog openFile() throws IOException {
    Catalog opened =
        storeCatalog.open(
            writable.getAsBoolean() ? Catalogs.Mode.READ_WRITE : Catalogs.Mode.READ_ONLY);
    try {
      rollBackIfRestored(opened);
      OldCaches.drop(location, keys.get());
      return opened;
    } catch (IOException | RuntimeException e) {
      opened.close();
      throw e;
    }
  }

  private Catalog recoverFrom(CatalogException found) throws IOException {
    // the damaged row may belong to an image that is hidden from this user
    CatalogException damage =
        permissions.seesAll()
            ? found
            : new CatalogDamagedException(
                "the catalog is damaged; an administrator can rebuild it with 'intarsia rebuild catalog'",
                null);
    try {
      Catalog rebuilt = rebuildInMemory(records());
      catalogDamage = damage;
      return rebuilt;
    } catch (StoreException e) {
      damage.addSuppressed(e);
      throw damage;
    }
  }

  Catalog rebuildInMemory(RecordLog records) throws IOException {
    close();
    Catalog rebuilt = StoreCatalog.temporary(storeCatalog.cipher());
    catalog = rebuilt;
    catalogEpoch = storeCatalog.epoch();
    inMemory = true;
    CatchUp.whole(rebuilt, records);
    return rebuilt;
  }

  /** Rolls the catalog back if a shared store was restored from a backup, or a mirror replaced. */
  private void rollBackIfRestored(Catalog opened) throws IOException {
    RestoredStore restored = new RestoredStore(location, storeCatalog, opened, records());
    boolean mayGoBack = location.host() != null || location.isMirror();
    if (mayGoBack && writable.getAsBoolean() && restored.isBehindCatalog()) {
      // unavailable to a node without its database, which temporarily sees fewer records
      try (Coordination.Held held = location.coordination().tryLock(Coordination.Lock.COMMIT)) {
        if (held != null) {
          restored.rollBackCatalog();
        }
      }
    }
  }

  void close() throws IOException {
    if (catalog != null) {
      catalog.close();
      forget();
    }
    endCall();
  }

  private void forget() {
    catalog = null;
    catalogDamage = null;
    inMemory = false;
  }
}
