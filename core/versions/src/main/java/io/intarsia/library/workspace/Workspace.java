package io.intarsia.library.workspace;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.RetryPolicy;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.Catalogs;
import io.intarsia.catalog.Root;
import io.intarsia.catalog.Version;
import io.intarsia.library.cloud.CloudCatalog;
import io.intarsia.library.cloud.CloudFiles;
import io.intarsia.library.derived.DerivedFacts;
import io.intarsia.library.manifest.ImageManifest;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.rights.Principal;
import io.intarsia.library.rights.ReadableVersions;
import io.intarsia.library.spare.ServiceStore;
import io.intarsia.store.Inserter;
import io.intarsia.store.RecordLog;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.CondemnedException;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.ReadOnlyStoreException;
import io.intarsia.store.error.StoreException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A store's catalog and chunk store, each opened on first use. Pending records are applied whenever
 * the catalog is opened. Not thread-safe; {@link Workspaces} lends one to each call.
 *
 * <p>The work is done by {@link RecoveringCatalog}, {@link StoreSession} and {@link RecordCommit}.
 * {@link KeyManagement} changes the keys.
 */
public final class Workspace implements AutoCloseable {
  private static final int MAX_ATTEMPTS = 4;

  private final StoreBackend location;
  private final OpenedKeys keys;
  private final ImagePermissions permissions;
  private final StoreCatalog storeCatalog;
  private final RecoveringCatalog catalog;
  private final StoreSession session;
  private final Object opening;
  private CatalogSnapshot.Cache cache = new CatalogSnapshot.Cache();

  public Workspace(Path directory) {
    this(directory, KeySource.NONE);
  }

  /**
   * @param keySource asked once, if the store is encrypted
   */
  public Workspace(Path directory, KeySource keySource) {
    this(StoreBackend.of(directory), keySource);
  }

  /** Creates a workspace for a store at any location. */
  public Workspace(StoreBackend location, KeySource keySource) {
    this(location, keySource, new ImagePermissions(Principal.ofProcess()));
  }

  /** Creates a workspace for a user with the given permissions. */
  public Workspace(StoreBackend location, KeySource keySource, ImagePermissions permissions) {
    this(location, new OpenedKeys(location, keySource, null), permissions, new Object());
  }

  /** Creates a workspace with the same store, keys and permissions. */
  public Workspace(Workspace other) {
    this(other, other.permissions);
  }

  /** Creates a workspace with the same store and keys, for a user with different permissions. */
  Workspace(Workspace other, ImagePermissions permissions) {
    this(other.location, other.keys, permissions, other.opening);
    this.cache = other.cache;
  }

  /** Takes over a store that has just been created. */
  public Workspace(Store created) {
    this(
        created.location(),
        new OpenedKeys(created.location(), KeySource.NONE, created.parts().keys()),
        new ImagePermissions(Principal.ofProcess()),
        new Object());
    session.adopt(created);
  }

  private Workspace(
      StoreBackend location, OpenedKeys keys, ImagePermissions permissions, Object opening) {
    this.opening = opening;
    this.location = location;
    this.keys = keys;
    this.permissions = permissions;
    this.storeCatalog = new StoreCatalog(location, keys::get);
    this.catalog =
        new RecoveringCatalog(location, keys, storeCatalog, permissions, this::isWritable, opening);
    this.session = new StoreSession(location, keys, this::isWritable);
  }

  /** The permissions of the user for whom the library acts. */
  public ImagePermissions permissions() {
    return permissions;
  }

  /** The versions that the user may read, for one operation on this catalog. */
  public ReadableVersions readable(Catalog current) throws IOException {
    return new ReadableVersions(permissions, current, cloud(current), cache.unreleased);
  }

  /** The store's keys, unlocked on first use; empty if the store is not encrypted. */
  public StoreKeys keys() throws IOException {
    return keys.get();
  }

  /** The cipher of the catalog's values. */
  public CatalogCipher catalogCipher() throws IOException {
    return storeCatalog.cipher();
  }

  /** The records, without opening the store. */
  public RecordLog records() throws IOException {
    return catalog.records();
  }

  public StoreBackend location() {
    return location;
  }

  /** The directory of the store's host-local files. */
  public Path directory() {
    return location.directory();
  }

  StoreCatalog storeCatalog() {
    return storeCatalog;
  }

  StoreSession session() {
    return session;
  }

  /** The catalog's name in reports. */
  public String catalogName() throws IOException {
    return storeCatalog.name();
  }

  /** Rebuilds the catalog from the records, under the commit lock. */
  public void rebuildCatalog(RecordLog records) throws IOException {
    storeCatalog.rebuild(records);
  }

  /** Whether the store is writable for this process. */
  public boolean isWritable() {
    return Files.isWritable(directory());
  }

  /**
   * Must be called before starting any operation that will write.
   *
   * @throws ReadOnlyStoreException if the store is read-only
   */
  public void requireWritable() throws ReadOnlyStoreException {
    if (!isWritable()) {
      throw new ReadOnlyStoreException(directory());
    }
  }

  /**
   * The catalog with all records applied. If its file is damaged, cannot be updated, or cannot be
   * opened because the disk is full, an in-memory catalog is built from the records.
   */
  public Catalog catalog() throws IOException {
    return catalog.get();
  }

  /**
   * Makes the next catalog access pick up changes by others. Processes on one host share a catalog,
   * but other hosts have their own, and a key rotation starts a new one.
   */
  void beginCall() {
    catalog.beginCall();
    session.beginCall();
  }

  /** Releases what an idle workspace must not keep. */
  void endCall() throws IOException {
    session.endWriting();
    catalog.endCall();
  }

  /** Thread-safe, unlike the other methods. */
  int checkKey() throws IOException {
    return keys.check();
  }

  /**
   * The catalog, for callers that will make changes based on it.
   *
   * @throws CatalogException if its file is damaged or was written by a newer Intarsia, because it
   *     may have contained more than the records
   */
  public Catalog intactCatalog() throws IOException {
    return catalog.requireIntact();
  }

  /** Reads the catalog. */
  @FunctionalInterface
  public interface CatalogReading<T extends @Nullable Object> {
    T read(Catalog catalog) throws IOException;
  }

  /**
   * Reads from the catalog, and retries from the records if the catalog turns out to be damaged.
   */
  public <T extends @Nullable Object> T read(CatalogReading<T> reading) throws IOException {
    return catalog.read(reading);
  }

  /** The current images and versions, for reports that need most of them. */
  public CatalogSnapshot snapshot() throws IOException {
    return read(cache::of);
  }

  ReportCache reports() {
    return cache.reports;
  }

  /** A record that the catalog has applied. Recently decoded ones are cached. */
  public VersionRecord decodedRecord(Catalog current, long number) throws IOException {
    return cache.records.get(
        number,
        () -> {
          byte[] kept = current.record(number);
          return VersionRecordCodec.decode(kept == null ? records().read(number) : kept);
        });
  }

  /**
   * Reads a record, or the catalog's copy if the record is damaged.
   *
   * @throws DamagedException if the catalog has no copy either
   */
  public byte[] readRecord(long number) throws IOException {
    return catalog.readRecord(number);
  }

  /** The damage that was encountered and worked around in files other than packs. */
  public List<IOException> damages() {
    List<IOException> damages = new ArrayList<>(catalog.damages());
    damages.addAll(session.damages());
    return damages;
  }

  /** Whether an in-memory catalog is used instead of the file. */
  public boolean isCatalogInMemory() {
    return catalog.isInMemory();
  }

  /** Opens the catalog file without applying records, for record repair. The caller closes it. */
  public Catalog openCatalog() throws IOException {
    return catalog.openFile();
  }

  /** Opens the catalog file for verification, without applying records. The caller closes it. */
  public Catalog openCatalogToCheck() throws IOException {
    return isWritable() ? storeCatalog.openExclusive() : storeCatalog.open(Catalogs.Mode.READ_ONLY);
  }

  /** An empty catalog for verification to fill. The caller closes it. */
  public Catalogs.Reference newReferenceCatalog() throws IOException {
    return storeCatalog.reference();
  }

  /**
   * The store. It is read-only if files other than packs are damaged.
   *
   * @throws DamagedException if it cannot be opened at all
   */
  public Store store() throws IOException {
    return session.store();
  }

  /** The cache of data derived from the store's contents. */
  public DerivedFacts facts() throws IOException {
    return session.facts();
  }

  /**
   * Ends the store session. The next use starts a new one, which sees the packs that gc has marked
   * for deletion. Packs that only this session kept alive are deleted.
   */
  public void reopenStore() throws IOException {
    session.end();
  }

  /**
   * Starts a new store session, which sees the packs that gc has marked for deletion, and then ends
   * the current one.
   *
   * @param imageManifest the version that is still being read
   * @return false if the version was removed; the current session then continues to protect its
   *     data
   */
  public boolean renewStore(Fingerprint imageManifest) throws IOException {
    Workspace next = new Workspace(this);
    try {
      // read the packs marked for deletion before checking which versions exist
      next.store();
      if (!next.keptManifests().contains(imageManifest)) {
        return false;
      }
      session.swapWith(next.session);
      return true;
    } finally {
      next.close();
    }
  }

  /** The manifests of all versions that gc would keep. */
  public Set<Fingerprint> keptManifests() throws IOException {
    Set<Fingerprint> kept = new HashSet<>();
    for (Root root : read(Catalog::roots)) {
      kept.add(Fingerprint.read(root.manifest(), 0));
    }
    return kept;
  }

  /** One attempt to store a new version. */
  @FunctionalInterface
  public interface Storing<T> {
    /**
     * @param attempt 1 for the first
     */
    T store(int attempt) throws IOException;
  }

  /**
   * Stores a new version, retrying in a new session if gc marks its data for deletion.
   *
   * @throws CondemnedException if that happens repeatedly
   */
  public <T> T storing(Storing<T> action) throws IOException {
    return RetryPolicy.upTo(MAX_ATTEMPTS, e -> e instanceof CondemnedException)
        .then((_, _) -> reopenStore())
        .run(failures -> action.store(failures + 1));
  }

  public ObjectSource objects() throws IOException {
    return store().reader()::readObject;
  }

  /** Creates the record of a change from the current catalog, under the commit lock. */
  @FunctionalInterface
  public interface RecordMaker {
    VersionRecord make(Catalog catalog) throws IOException;
  }

  /**
   * Commits a change by writing the record and then updating the catalog. The author is the user
   * unless the change specifies one.
   *
   * @param sealed the data that the record refers to, or null
   * @throws CondemnedException if gc marked some of that data for deletion in the meantime
   */
  public VersionRecord commit(@Nullable Inserter sealed, RecordMaker maker) throws IOException {
    return commitAll(sealed, current -> List.of(maker.make(current))).getFirst();
  }

  /**
   * Like {@link #commit}, for a change of any number of records; see {@link RecordLog#appendAll}.
   */
  public List<VersionRecord> commitAll(
      @Nullable Inserter sealed, IoFunction<Catalog, List<VersionRecord>> maker)
      throws IOException {
    requireWritable();
    intactCatalog();
    return store()
        .commit(
            sealed,
            records ->
                new RecordCommit(catalog, permissions.principal(), this::now, location.host())
                    .append(records, ServiceStore.of(store()), maker, this::lockedCloud));
  }

  /** The OpenStack images, for one operation that reads them. Takes no lock. */
  public CloudCatalog cloud(Catalog current) throws IOException {
    return new CloudCatalog(
        new CloudFiles(ServiceStore.of(location, keys().blobs(location.blobs())), false),
        current,
        this::hasSeveralDisks);
  }

  /** Changes OpenStack images under the commit lock. */
  public <T> T changeCloud(IoFunction<CloudCatalog, T> change) throws IOException {
    requireWritable();
    intactCatalog();
    return store().commit(null, records -> change.apply(lockedCloud(caughtUp(records))));
  }

  private CloudCatalog lockedCloud(Catalog current) throws IOException {
    return new CloudCatalog(
        new CloudFiles(ServiceStore.of(store()), true), current, this::hasSeveralDisks);
  }

  private boolean hasSeveralDisks(Version version) throws IOException {
    try {
      return ImageManifest.get(objects(), Fingerprint.read(version.manifest(), 0)).disks().size()
          > 1;
    } catch (StoreException e) {
      DebugLog.ignored("cannot count the disks of a removed or damaged version", e);
      return false;
    }
  }

  /** The time by the clock that all hosts of the store share. */
  public Instant now() throws IOException {
    return store().parts().coordination().now();
  }

  /**
   * The catalog, after applying all current records.
   *
   * @throws DamagedException if one is missing
   */
  public Catalog caughtUp(RecordLog records) throws IOException {
    return catalog.caughtUp(records);
  }

  /** Closes the catalog, so that it can be replaced. */
  public void closeCatalog() throws IOException {
    catalog.close();
  }

  @Override
  public void close() throws IOException {
    try {
      closeCatalog();
    } finally {
      try {
        reopenStore();
      } finally {
        storeCatalog.release();
      }
    }
  }
}
