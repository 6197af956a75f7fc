package io.intarsia.store;

import io.intarsia.bytes.work.DiskServers;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.insert.Workers;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The storage backend of a store. It provides immutable blobs, small compare-and-set values (both
 * through {@link BlobStore}) and coordination. A directory provides all three; a cluster keeps the
 * blobs in an object store and the rest in a database.
 */
public non-sealed interface StoreBackend extends StoreLocation {
  /** The backend at a location that a program has passed in. */
  static StoreBackend of(StoreLocation location) {
    return (StoreBackend) location; // the only permitted subtype
  }

  /** A directory of this host. */
  static StoreBackend of(Path directory) {
    return new DirectoryLocation(directory);
  }

  /**
   * Prepares an empty location for a new store.
   *
   * @throws io.intarsia.store.error.StoreExistsException if it is not empty
   */
  void prepare() throws IOException;

  /** Upgrades a location created by an older release; called before writing to it. */
  default void upgrade() throws IOException {}

  /**
   * Checks that the host-local directory belongs to the store with this id.
   *
   * @throws io.intarsia.store.error.ClusterException if it belongs to another store
   */
  default void requireOwn(String store) throws IOException {}

  /** Claims the host-local directory, which holds the catalog, for this store. */
  default void own(String store) {}

  /** Checks within seconds that a cluster's bucket can be read, bypassing all caches. */
  default void probe() throws IOException {}

  /** Why a failover of a cluster's database could lose flushed writes, or null. */
  default @Nullable String replicationProblem() throws IOException {
    return null;
  }

  /** Checks within seconds that a cluster's bucket takes new objects. */
  default void probeWrite() throws IOException {}

  /** The locks and sessions shared by all processes that use the store. */
  Coordination coordination() throws IOException;

  /**
   * The raw (possibly encrypted) files of the store.
   *
   * @param session the writing session, whose unfinished files are deleted after it ends
   */
  BlobStore blobs(String session);

  /** The raw files, for reading without a session. */
  default BlobStore blobs() {
    return blobs("none");
  }

  /** The raw files, bypassing this host's caches, for verification. */
  default BlobStore originals() {
    return blobs();
  }

  /** Like {@link #originals()}, for a session that repairs them. */
  default BlobStore originals(String session) {
    return blobs(session);
  }

  /** Whether this host keeps all of a remote index, so that lookups need no downloads. */
  default boolean cachesIndex() throws IOException {
    return false;
  }

  /** The size in bytes of a folder (ending in {@code /}), or of the whole store if it is empty. */
  long storedBytes(String folder) throws IOException;

  /** Retains deleted blobs for database backups. Directories, copied as a whole, ignore this. */
  default void keepDeleted(int days) {}

  /** The size of deleted blobs that are still retained. */
  default long keptBytes() throws IOException {
    return 0;
  }

  /**
   * Refills a cluster's lost or outdated database from its bucket, and returns notes on what it
   * did.
   *
   * @param hasSources whether the repair has other copies, so that even an empty bucket is of use
   */
  default List<String> recover(boolean hasSources) throws IOException {
    return List.of();
  }

  /** Whether {@link #recover} has used a log whose damaged end had been removed. */
  default boolean hasLostChanges() throws IOException {
    return false;
  }

  /** Resets {@link #hasLostChanges}, once the store itself has recorded the loss. */
  default void forgetLostChanges() throws IOException {}

  /** Makes the orphaned packs in a cluster's bucket part of the store, without indexing them. */
  default void adoptPacks() throws IOException {}

  /**
   * The objects in a cluster's bucket that belong to no file, such as a killed writer's uploads.
   */
  record Orphans(long count, long bytes) {}

  /** Completes a cluster's recovery log, and counts its orphans. */
  default Orphans checkObjects() throws IOException {
    return new Orphans(0, 0);
  }

  /**
   * Compacts a cluster's recovery log, and adds its orphans to {@link #keptBytes}. Returns their
   * size.
   */
  default long collectObjects() throws IOException {
    return 0;
  }

  /** Space reserved so that gc can run when the store is full. */
  Reserve reserve();

  /** This host, if several share the store; otherwise null. */
  default @Nullable StoreHost host() {
    return null;
  }

  /**
   * Whether this is a mirror. Its files are downloaded on demand, and another host may replace them
   * at any time. Only those that are never mirrored can be written.
   */
  default boolean isMirror() {
    return false;
  }

  /** Reports damage if this is a copy that is known to lack the store's newest records. */
  default void requireComplete() throws IOException {}

  /** Whether small files get spare copies. A cluster's database has its own redundancy. */
  default boolean keepsCopies() {
    return host() == null;
  }

  /** This host's cache of a remote store; null if there is none. */
  default @Nullable HostCache cache() {
    return null;
  }

  /** Those that depend on this backend. One that never waits out an outage need not keep them. */
  default DiskServers diskServers() {
    return new DiskServers();
  }

  /** The executors for background work. */
  default Workers workers() {
    return Workers.THREADS;
  }
}
