package io.intarsia.library.repair;

import io.intarsia.bytes.ByteSource;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.Root;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.CatchUp;
import io.intarsia.library.workspace.StoreCatalog;
import io.intarsia.store.Access;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.object.StoredObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Another store, opened read-only. If either store is encrypted, their fingerprints are
 * incompatible unless one is a copy of the other. Only the content of its disks can be used in that
 * case.
 */
record StoreRepairSource(String name, Store store) implements RepairSource {
  /** Opens a store, asking for its key if needed; throws {@link LibraryException} if unreadable. */
  static StoreRepairSource open(StoreBackend location, KeySource keys) throws IOException {
    try {
      return new StoreRepairSource(
          location.name(),
          Store.open(location, location.isMirror() ? Access.READ_DAMAGED : Access.READ, keys));
    } catch (StoreException | KeyException e) {
      throw new LibraryException(
          "cannot use '" + location.name() + "' as a repair source: " + e.getMessage(), e);
    }
  }

  @Override
  public @Nullable StoredObject object(Fingerprint fingerprint) throws IOException {
    try {
      return lacks(fingerprint) ? null : store.reader().readObject(fingerprint);
    } catch (StoreException e) {
      return null;
    }
  }

  @Override
  public byte @Nullable [] chunk(Fingerprint fingerprint) throws IOException {
    try {
      if (lacks(fingerprint)) {
        return null;
      }
      byte[] bytes = store.reader().readChunk(fingerprint);
      return store.fingerprints().ofChunk(bytes, 0, bytes.length).equals(fingerprint)
          ? bytes
          : null;
    } catch (StoreException e) {
      return null;
    }
  }

  /** A miss is cheaper in the index, but only the reader avoids downloading a mirror's. */
  private boolean lacks(Fingerprint fingerprint) throws IOException {
    return store.location().isMirror()
        ? store.reader().locate(fingerprint) == null
        : store.parts().index().view().locate(fingerprint) == null;
  }

  /** Skips the versions that are unreadable because the other store is damaged too. */
  @Override
  public void visitDisks(DisksVisitor visitor) throws IOException {
    try (Catalog catalog = StoreCatalog.temporary(CatalogCipher.none())) {
      try {
        CatchUp.run(catalog, store.records());
      } catch (StoreException e) {
        // the versions before the damaged record are still usable
      }
      for (Root root : catalog.roots()) {
        List<ByteSource> disks = disks(Fingerprint.read(root.manifest(), 0));
        if (!disks.isEmpty() && !visitor.disks(disks)) {
          return;
        }
      }
    }
  }

  private List<ByteSource> disks(Fingerprint manifest) throws IOException {
    List<ByteSource> disks = new ArrayList<>();
    try {
      for (StoredDisk disk : StoredImage.of(store.reader()::readObject, manifest).disks()) {
        disks.add(disk.open(name, store.reader()));
      }
    } catch (StoreException e) {
      return List.of();
    }
    return disks;
  }

  @Override
  public void close() throws IOException {
    store.close();
  }
}
