package io.intarsia.store;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.insert.Workers;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.StoreHost;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Where a store lies, and the only way to it. A location gives three things: immutable blobs, small
 * values that are replaced by compare-and-set (both by {@link BlobStore}, which tells them apart by
 * their keys), and coordination. A directory gives all three; elsewhere an object store may keep
 * the blobs, and a database the rest.
 */
public interface StoreLocation {
  /** A directory of this host. */
  static StoreLocation of(Path directory) {
    return new DirectoryLocation(directory);
  }

  /**
   * Makes an empty place for a store.
   *
   * @throws io.intarsia.store.error.StoreExistsException if something is there already
   */
  void prepare() throws IOException;

  /**
   * Brings the place of a store that an older version has made up to date, before something is
   * written there.
   */
  default void upgrade() throws IOException {}

  /**
   * Checks that the directory of this host is for no other store than the one that lies here.
   *
   * @param store its id
   * @throws io.intarsia.store.error.ClusterException if the directory has what belongs to another
   */
  default void requireOwn(String store) throws IOException {}

  /** Has the directory of this host be for this store alone, since its catalog is there. */
  default void own(String store) {}

  /** Whether the header of a store, or its copy, is there and can be seen. */
  boolean exists();

  /** How processes that use the store at once keep out of each other's way. */
  Coordination coordination() throws IOException;

  /**
   * The files of the store as they are: an encrypted store reads them through its keys.
   *
   * @param session name of the session that writes; what it leaves unfinished is deleted after it
   */
  BlobStore blobs(String session);

  /** The same, to read without a session. */
  default BlobStore blobs() {
    return blobs("none");
  }

  /** The same past every cache of this host, to check what the store really has. */
  default BlobStore originals() {
    return blobs();
  }

  /**
   * Bytes that the store takes.
   *
   * @param folder ends with {@code /}, or is empty for all of the store
   */
  long storedBytes(String folder) throws IOException;

  /**
   * Has deleted blobs stay for some time where a backup of the rest may need them. A directory is
   * copied as a whole, so there they go at once.
   */
  default void keepDeleted(int days) {}

  /** Bytes of deleted blobs that are still there. */
  default long keptBytes() throws IOException {
    return 0;
  }

  /** What gives gc room to work where the store has none left. */
  Reserve reserve();

  /**
   * Where this host keeps what only it needs: the embedded catalog and temporary files. The
   * directory of the store, if the store is in one.
   */
  Path directory();

  /** This host where several share the store, each with a directory of its own; else null. */
  default @Nullable StoreHost host() {
    return null;
  }

  /** What this host keeps of a store that lies elsewhere; null where it keeps nothing. */
  default @Nullable HostCache cache() {
    return null;
  }

  /** What people call the place. */
  default String name() {
    return directory().toString();
  }

  /** What runs beside the callers of the store. */
  default Workers workers() {
    return Workers.THREADS;
  }
}
