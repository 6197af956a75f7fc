package io.intarsia.library.workspace;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.CatalogKey;
import io.intarsia.catalog.Catalogs;
import io.intarsia.catalog.sqlite.SqliteCatalogs;
import io.intarsia.store.RecordLog;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.crypt.ColumnSeal;
import io.intarsia.store.crypt.KeyRing;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.StoreFullException;
import io.intarsia.store.session.HostLock;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.FileSystemException;
import org.jspecify.annotations.Nullable;

/**
 * Opens a store's catalog with the newest data key. This is the only class that selects the catalog
 * implementation.
 */
public final class StoreCatalog {
  private final StoreBackend location;
  private final Catalogs catalogs;
  private final IoSupplier<StoreKeys> keys;

  /** The number of the data key that encrypts the catalog; 0 while unknown. */
  private int epoch;

  private boolean mayBeRotated = true;

  private @Nullable CatalogCipher cipher;
  private @Nullable Closeable host;

  StoreCatalog(StoreBackend location, IoSupplier<StoreKeys> keys) {
    this.location = location;
    this.catalogs = new SqliteCatalogs(location.directory());
    this.keys = keys;
  }

  /** Preloads SQLite, so that the first catalog opens faster. */
  public static void load() {
    SqliteCatalogs.load();
  }

  /** Creates an empty catalog that is discarded when closed. */
  public static Catalog temporary(CatalogCipher cipher) throws CatalogException {
    return SqliteCatalogs.temporary(cipher);
  }

  /** The number of the data key that encrypts the catalog; 1 for an unencrypted store. */
  int epoch() throws IOException {
    if (mayBeRotated) {
      int now = keys.get() instanceof KeyRing ring ? ring.epochNow() : 1;
      mayBeRotated = false;
      if (now != epoch) {
        epoch = now;
        cipher = null;
      }
    }
    return epoch;
  }

  /** The cipher of the catalog's values. */
  CatalogCipher cipher() throws IOException {
    int current = epoch();
    if (cipher == null) {
      cipher =
          keys.get() instanceof KeyRing ring
              ? new ColumnCipher(ColumnSeal.of(ring, current))
              : CatalogCipher.none();
    }
    return cipher;
  }

  String name() throws IOException {
    return catalogs.name(epoch());
  }

  private CatalogKey key() throws IOException {
    CatalogCipher sealing = cipher(); // lost keys are reported before a damaged header
    return new CatalogKey(Store.header(location).id(), epoch(), sealing);
  }

  /** Called when there may be a new data key. */
  void keysChanged() {
    mayBeRotated = true;
  }

  /** Opens the catalog without applying records. The caller closes it. */
  Catalog open(Catalogs.Mode mode) throws IOException {
    // A key rotation deletes the catalogs of older keys, possibly while one is being opened.
    keysChanged();
    while (true) {
      try {
        CatalogKey key = key();
        if (mode == Catalogs.Mode.READ_WRITE) {
          createFile();
        }
        Catalog opened = catalogs.open(key, mode);
        location.own(key.store());
        return opened;
      } catch (CatalogException e) {
        if (!followRotation()) {
          throw e;
        }
      }
    }
  }

  /** Switches to the newest data key, and returns whether that is a change. */
  private boolean followRotation() throws IOException {
    int before = epoch();
    keysChanged();
    return epoch() != before;
  }

  private void createFile() throws IOException {
    keepOtherHostsOut();
    DirectoryOwner.createFile(location.directory().resolve(name()));
  }

  /** Even a query writes to SQLite's log, which only the processes of one host can share. */
  private void keepOtherHostsOut() throws IOException {
    if (host == null && location.host() == null && !location.isMirror()) {
      try {
        host = HostLock.acquire(location.directory());
      } catch (FileSystemException | StoreFullException e) {
        DebugLog.ignored("cannot lock out other hosts", e); // a damaged store must stay readable
      }
    }
  }

  /** Lets other hosts in, once the catalogs that this has opened are closed. */
  void release() throws IOException {
    Closeable held = host;
    host = null;
    if (held != null) {
      held.close();
    }
  }

  /** Opens the catalog for verification, even on a full disk. The caller closes it. */
  Catalog openExclusive() throws IOException {
    keepOtherHostsOut();
    return catalogs.openExclusive(key());
  }

  Catalogs.Reference reference() throws IOException {
    return catalogs.reference(key());
  }

  /** Rebuilds the catalog from the records, under the commit lock. */
  void rebuild(RecordLog records) throws IOException {
    rebuild(records, false);
  }

  /** Rebuilds the catalog from records that were restored to an earlier state. */
  void rollBack(RecordLog records) throws IOException {
    rebuild(records, true);
  }

  private void rebuild(RecordLog records, boolean mayForget) throws IOException {
    keysChanged();
    createFile();
    catalogs.rebuild(
        key(),
        new Catalogs.Source() {
          @Override
          public void fill(Catalog empty) throws IOException {
            CatchUp.whole(empty, records);
          }

          @Override
          public void requireAll(long lastRecord) throws IOException {
            if (!mayForget) {
              records.requireNoGap(lastRecord);
            }
          }
        });
  }

  /**
   * Deletes the catalogs of older keys. Those of newer keys are kept, because another process may
   * be creating one.
   */
  void deleteOlder() throws IOException {
    catalogs.deleteBefore(epoch());
  }
}
