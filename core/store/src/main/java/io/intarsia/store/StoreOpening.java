package io.intarsia.store;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.crypt.LostKeys;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.NoSuchStoreException;
import io.intarsia.store.error.StoreFullException;
import io.intarsia.store.session.Session;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/** Opens stores, and completes the unfinished work of dead processes. */
final class StoreOpening {
  private StoreOpening() {}

  /** Reads the header and keys, begins a session, and then opens the rest. */
  static Store open(StoreBackend location, Access access, StoreKeys keys) throws IOException {
    StoreHeader header = readHeader(location);
    requireMatching(header, keys);
    Session session = begin(location, access);
    try {
      BlobStore raw = session == null ? location.blobs() : location.blobs(session.name());
      Store store = new Store(location, header, access, keys, session, raw);
      StoreParts parts = store.parts();
      long epoch = parts.index().refresh().condemned().epoch();
      if (session != null) {
        session.saw(epoch);
      }
      if (access == Access.WRITE && !location.isMirror()) {
        complete(store, raw);
      }
      return store;
    } catch (IOException | RuntimeException | Error e) {
      if (session != null) {
        session.close();
      }
      throw e;
    }
  }

  /** Rejects a store whose header and key files disagree about encryption. */
  static void requireMatching(StoreHeader header, StoreKeys keys) throws DamagedException {
    if (header.isEncrypted() && !keys.isEncrypted()) {
      throw LostKeys.damage();
    }
    if (keys.isEncrypted() && !header.isEncrypted()) {
      throw new DamagedException(
          StoreHeaderFile.KEY, "the store is marked unencrypted, but key files exist");
    }
  }

  /**
   * Completes the work of dead processes. Postponed if the disk is full (gc must be able to open
   * the store) or a cluster's database is down (nodes keep reading).
   */
  private static void complete(Store store, BlobStore raw) throws IOException {
    StoreParts parts = store.parts();
    try {
      store.location().upgrade();
      parts.keys().completeChange(raw, parts.coordination());
      if (parts.coordination().hasDeadSessions()) {
        store.publishOrphans();
      }
    } catch (StoreFullException | ClusterException e) {
      DebugLog.ignored("cannot complete the index", e);
      parts.index().refresh();
    }
  }

  /** Returns null for read access to read-only storage. */
  private static @Nullable Session begin(StoreBackend location, Access access) throws IOException {
    try {
      return location.coordination().begin();
    } catch (StoreFullException e) {
      DebugLog.retry("the store is full, so its reserve is released", e);
      location.reserve().release();
      return location.coordination().begin();
    } catch (FileSystemException e) {
      if (access != Access.WRITE) {
        return null;
      }
      throw e;
    }
  }

  /** Reads the header or its copy; throws {@link NoSuchStoreException} if neither exists. */
  static StoreHeader readHeader(StoreBackend location) throws IOException {
    try {
      StoreHeader header = StoreHeaderFile.read(location.blobs());
      location.requireOwn(header.id());
      return header;
    } catch (NoSuchFileException e) {
      throw new NoSuchStoreException(location.name());
    }
  }
}
