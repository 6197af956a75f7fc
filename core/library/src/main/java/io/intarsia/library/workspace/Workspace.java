package io.intarsia.library.workspace;

import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogCipher;
import io.intarsia.catalog.CatalogDamagedException;
import io.intarsia.catalog.CatalogException;
import io.intarsia.catalog.CatalogFullException;
import io.intarsia.catalog.CatalogReadOnlyException;
import io.intarsia.catalog.CatalogTooNewException;
import io.intarsia.catalog.CatalogTooOldException;
import io.intarsia.catalog.Catalogs;
import io.intarsia.catalog.RecordAuthor;
import io.intarsia.catalog.Root;
import io.intarsia.library.derived.DerivedFacts;
import io.intarsia.library.manifest.ObjectSource;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.rights.ImageRights;
import io.intarsia.library.rights.Principal;
import io.intarsia.store.Access;
import io.intarsia.store.Inserter;
import io.intarsia.store.RecordLog;
import io.intarsia.store.Store;
import io.intarsia.store.StoreLocation;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeyChanges;
import io.intarsia.store.crypt.KeyInfo;
import io.intarsia.store.crypt.KeyRing;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.CondemnedException;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.error.ReadOnlyStoreException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.gc.Gc;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A store's directory with what lies in it, each opened at first use: the catalog for names, the
 * store for bytes. The catalog is brought up to the records whenever it is opened. Used by one
 * thread; {@link Workspaces} lends one to each.
 */
public final class Workspace implements AutoCloseable {
  private static final int MAX_ATTEMPTS = 4;

  private final StoreLocation location;
  private final OpenedKeys keys;
  private final ImageRights rights;
  private final StoreCatalog storeCatalog;
  private @Nullable Catalog catalog;
  private boolean inMemory;
  private boolean mayBeBehind;
  private @Nullable CatalogException catalogDamage;
  private final Map<Long, DamagedException> recordDamages = new TreeMap<>();
  private @Nullable Store store;
  private @Nullable GcSignal awaited;
  private @Nullable DerivedFacts facts;

  public Workspace(Path directory) {
    this(directory, KeySource.NONE);
  }

  /**
   * @param keySource asked once, if the store is encrypted
   */
  public Workspace(Path directory, KeySource keySource) {
    this(StoreLocation.of(directory), keySource);
  }

  /** The same, on a store that may lie elsewhere than in a directory. */
  public Workspace(StoreLocation location, KeySource keySource) {
    this(location, keySource, new ImageRights(Principal.ofProcess()));
  }

  /** The same, for a user with some rights. */
  public Workspace(StoreLocation location, KeySource keySource, ImageRights rights) {
    this(location, new OpenedKeys(location, keySource, null), rights);
  }

  /** Another one on the same store, with the same keys and rights. */
  public Workspace(Workspace other) {
    this(other.location, other.keys, other.rights);
  }

  /** Another one on the same store, with the same keys, for a user with other rights. */
  Workspace(Workspace other, ImageRights rights) {
    this(other.location, other.keys, rights);
  }

  /** Takes over a store that has just been created. */
  public Workspace(Store created) {
    this(
        created.location(),
        new OpenedKeys(created.location(), KeySource.NONE, created.parts().keys()),
        new ImageRights(Principal.ofProcess()));
    this.store = created;
  }

  private Workspace(StoreLocation location, OpenedKeys keys, ImageRights rights) {
    this.location = location;
    this.keys = keys;
    this.rights = rights;
    this.storeCatalog = new StoreCatalog(location, keys::get);
  }

  /** What the user may do on whose behalf the library works. */
  public ImageRights rights() {
    return rights;
  }

  /** The keys of the store, opened at first use; none for most. */
  public StoreKeys keys() throws IOException {
    return keys.get();
  }

  /** What seals the catalog's values. */
  public CatalogCipher catalogCipher() throws IOException {
    return storeCatalog.cipher();
  }

  /** The records, without opening the store. */
  public RecordLog records() throws IOException {
    return Store.records(location, keys());
  }

  public StoreLocation location() {
    return location;
  }

  /** Where this host keeps what only it needs of the store. */
  public Path directory() {
    return location.directory();
  }

  /** What reports call the catalog. */
  public String catalogName() throws IOException {
    return storeCatalog.name();
  }

  /** Makes the catalog anew from the records, under the commit lock. */
  public void rebuildCatalog(RecordLog records) throws IOException {
    storeCatalog.rebuild(records);
  }

  /**
   * Changes the keys of the store by an action. Where that makes a new data key, the catalog is
   * made anew under it.
   */
  public <T extends @Nullable Object> T changeKeys(KeyAction<T> action) throws IOException {
    requireWritable();
    int before = storeCatalog.epoch();
    T result = action.run(store().keyChanges());
    if (keys() instanceof KeyRing ring && ring.epoch() != before) {
      closeCatalog();
      storeCatalog.keysChanged();
      catalog();
      storeCatalog.deleteOlder();
    }
    return result;
  }

  /**
   * Makes a new data key, and the catalog anew under it.
   *
   * @return the number of the key
   * @throws io.intarsia.store.error.DamagedException if a record is damaged or missing: the catalog
   *     of the key before, which may be the only one that knows what it said, would go
   */
  public int rotateKey() throws IOException {
    requireWritable();
    long last = soundCatalog().lastRecord();
    RecordLog records = records();
    for (long number = 1; number <= last; number++) {
      records.read(number);
    }
    return changeKeys(KeyChanges::rotate);
  }

  /** What is done to keys. */
  @FunctionalInterface
  public interface KeyAction<T extends @Nullable Object> {
    T run(KeyChanges keys) throws IOException;
  }

  /** Whether anything may be written here. */
  public boolean isWritable() {
    return Files.isWritable(directory());
  }

  /**
   * To be asked before anything is done that will end in writing.
   *
   * @throws ReadOnlyStoreException if nothing may be written here
   */
  public void requireWritable() throws ReadOnlyStoreException {
    if (!isWritable()) {
      throw new ReadOnlyStoreException(directory());
    }
  }

  /** The keys that open the store now. */
  public List<KeyInfo> listKeys() throws IOException {
    if (keys() instanceof KeyRing ring) {
      return KeyChanges.list(ring);
    }
    throw new KeyException(directory() + " is not encrypted: it has no keys");
  }

  /**
   * The catalog, with all records applied. Where its file is damaged, or cannot take them, or
   * cannot even be opened because the disk is full, it is one in memory, made of the records.
   */
  public Catalog catalog() throws IOException {
    if (catalog == null) {
      try {
        Catalog opened = openCatalog();
        catalog = opened;
        boolean isNew = opened.lastRecord() == 0;
        RecordLog records = records();
        if (isWritable()) {
          RecordKeeping.complete(opened, records);
        }
        CatchUp.run(opened, records);
        if (isNew) {
          records.requireNoGap(opened.lastRecord());
        }
        mayBeBehind = false;
      } catch (CatalogFullException | CatalogReadOnlyException | CatalogTooOldException e) {
        return catalogInMemory(records());
      } catch (CatalogDamagedException | CatalogTooNewException e) {
        return catalogOfRecords(e);
      }
    } else if (mayBeBehind) {
      mayBeBehind = false;
      try {
        restored(catalog);
        // a node without its database may know fewer records than the catalog has
        CatchUp.run(catalog, records());
      } catch (CatalogFullException | CatalogReadOnlyException e) {
        return catalogInMemory(records());
      }
    }
    return catalog;
  }

  /**
   * Has the next look at the catalog find what others did since the last one. Processes of one host
   * share a catalog, but other hosts have their own.
   */
  void beginCall() {
    mayBeBehind = location.host() != null;
  }

  /**
   * The catalog, for who is going to change something by what it says.
   *
   * @throws CatalogException if its file is damaged, or of a newer Intarsia: it may have known more
   *     than the records
   */
  public Catalog soundCatalog() throws IOException {
    Catalog opened = catalog();
    if (catalogDamage != null) {
      throw catalogDamage;
    }
    return opened;
  }

  private Catalog catalogOfRecords(CatalogException found) throws IOException {
    // what is damaged may be the row of an image that this user may not know of
    CatalogException damage =
        rights.seesAll()
            ? found
            : new CatalogDamagedException(
                "the catalog is damaged; an administrator can rebuild it with 'intarsia rebuild catalog'",
                null);
    try {
      Catalog made = catalogInMemory(records());
      catalogDamage = damage;
      return made;
    } catch (StoreException e) {
      damage.addSuppressed(e);
      throw damage;
    }
  }

  /** Reads the catalog. */
  @FunctionalInterface
  public interface CatalogReading<T extends @Nullable Object> {
    T read(Catalog catalog) throws IOException;
  }

  /** Reads the catalog, and again what the records say where it turns out to be damaged. */
  public <T extends @Nullable Object> T read(CatalogReading<T> reading) throws IOException {
    try {
      return reading.read(catalog());
    } catch (CatalogDamagedException e) {
      if (inMemory) {
        throw e;
      }
      return reading.read(catalogOfRecords(e));
    }
  }

  /**
   * What a record says; where it is damaged, as the catalog keeps it.
   *
   * @throws DamagedException if that does not have it either
   */
  public byte[] readRecord(long number) throws IOException {
    try {
      return records().read(number);
    } catch (DamagedException e) {
      byte[] kept =
          read(catalog -> Optional.ofNullable(catalog.record(number))).orElseThrow(() -> e);
      recordDamages.put(number, e);
      return kept;
    }
  }

  /** What is damaged of the files other than packs that was met, and done without. */
  public List<IOException> damages() {
    List<IOException> damages = new ArrayList<>();
    if (catalogDamage != null) {
      damages.add(catalogDamage);
    }
    damages.addAll(recordDamages.values());
    if (store != null) {
      damages.addAll(store.damages());
      List<String> healed = store.files().healed();
      if (!healed.isEmpty()) {
        String others = healed.size() == 1 ? "" : " and " + (healed.size() - 1) + " other packs";
        damages.add(
            new DamagedException(
                healed.getFirst(),
                "the data read from it" + others + " was repaired in memory from parity"));
      }
    }
    return damages;
  }

  /** Whether the catalog's file is left as it is, and the catalog is in memory. */
  public boolean isCatalogInMemory() {
    return inMemory;
  }

  private Catalog catalogInMemory(RecordLog records) throws IOException {
    closeCatalog();
    Catalog made = StoreCatalog.temporary(catalogCipher());
    catalog = made;
    inMemory = true;
    CatchUp.whole(made, records);
    return made;
  }

  /**
   * Opens the catalog as its file is, without the records, for who repairs these; closed by the
   * caller.
   */
  public Catalog openCatalog() throws IOException {
    Catalog opened =
        storeCatalog.open(isWritable() ? Catalogs.Mode.READ_WRITE : Catalogs.Mode.READ_ONLY);
    try {
      restored(opened);
      return opened;
    } catch (IOException | RuntimeException e) {
      opened.close();
      throw e;
    }
  }

  /** Sets the catalog back where the store of several hosts was restored from a backup. */
  private void restored(Catalog opened) throws IOException {
    RestoredStore restored = new RestoredStore(location, storeCatalog, opened, records());
    if (location.host() != null && isWritable() && restored.isEarlier()) {
      // not to be had by a node without its database, which knows fewer records for that time
      try (Coordination.Held held = location.coordination().tryLock(Coordination.Lock.COMMIT)) {
        if (held != null) {
          restored.follow();
        }
      }
    }
  }

  /** Opens the catalog for a check, as its file is; closed by the caller. */
  public Catalog openCatalogToCheck() throws IOException {
    return isWritable() ? storeCatalog.openAlone() : storeCatalog.open(Catalogs.Mode.READ_ONLY);
  }

  /**
   * The store. Where files other than packs are damaged it can only be read.
   *
   * @throws DamagedException if not even that is possible
   */
  public Store store() throws IOException {
    if (store == null) {
      awaited = new GcSignal(location);
      try {
        store = Store.open(location, isWritable() ? Access.WRITE : Access.READ, keys());
      } catch (DamagedException e) {
        store = openDamaged(e);
      }
    }
    return store;
  }

  /** What was derived from contents of the store, and is kept beside them. */
  public DerivedFacts facts() throws IOException {
    Store open = store();
    if (facts == null) {
      facts = new DerivedFacts(open, isWritable() && open.damages().isEmpty());
    }
    return facts;
  }

  /** Whether there is a session with the store. */
  boolean isStoreOpen() {
    return store != null;
  }

  /** Whether gc waits for the end of the session with the store. */
  boolean isAwaited() throws IOException {
    return store != null && awaited != null && awaited.isGiven();
  }

  /**
   * Ends a session that has written packs, after its work: gc leaves alone what is written in a
   * session that lasts.
   */
  void endWriting() throws IOException {
    if (store != null && store.parts().packNumbers().get() > 0) {
      reopenStore();
    }
  }

  private Store openDamaged(DamagedException damage) throws IOException {
    try {
      return Store.openDamaged(location, keys(), damage);
    } catch (StoreException e) {
      damage.addSuppressed(e);
      throw damage;
    }
  }

  /**
   * Ends the session with the store and begins a new one at the next use, which sees what gc has
   * condemned. What gc could not delete because of this session alone goes.
   */
  public void reopenStore() throws IOException {
    Store ended = store;
    if (ended != null) {
      store = null;
      facts = null;
      ended.close();
      if (isWritable()) {
        deleteCondemned();
      }
    }
  }

  /** Where that fails, the next session does it that ends, or the next gc. */
  private void deleteCondemned() {
    try {
      Gc.deleteCondemned(location, keys());
    } catch (IOException e) {
      return;
    }
  }

  /**
   * Begins a new session with the store, which sees what gc has condemned, and ends the present one
   * then.
   *
   * @param imageManifest of a version that goes on being read
   * @return false if the version was removed: the present session goes on, and gc keeps what it
   *     needs
   */
  public boolean renewStore(Fingerprint imageManifest) throws IOException {
    Workspace next = new Workspace(this);
    try {
      // knows what is condemned before it is asked which versions there are
      Store begun = next.store();
      if (!next.keptManifests().contains(imageManifest)) {
        return false;
      }
      next.store = store;
      store = begun;
      awaited = next.awaited;
      facts = null;
      return true;
    } finally {
      next.close();
    }
  }

  /** Manifests of all versions that gc keeps now. */
  public Set<Fingerprint> keptManifests() throws IOException {
    Set<Fingerprint> kept = new HashSet<>();
    for (Root root : read(Catalog::roots)) {
      kept.add(Fingerprint.read(root.manifest(), 0));
    }
    return kept;
  }

  /** Stores a new version, perhaps not for the first time. */
  @FunctionalInterface
  public interface Storing<T> {
    /**
     * @param attempt 1 for the first
     */
    T store(int attempt) throws IOException;
  }

  /**
   * Stores a new version. When gc condemns what it references, again, in a new session.
   *
   * @throws CondemnedException when that happens again and again
   */
  public <T> T storing(Storing<T> action) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return action.store(attempt);
      } catch (CondemnedException e) {
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
        reopenStore();
      }
    }
  }

  public ObjectSource objects() throws IOException {
    return store().reader()::readObject;
  }

  /** Makes the record of a change, knowing the catalog under the commit lock. */
  @FunctionalInterface
  public interface RecordMaker {
    VersionRecord make(Catalog catalog) throws IOException;
  }

  /**
   * Commits a change: record, then catalog. Its author is the user, unless it names another one.
   *
   * @param sealed what the record references, or null
   * @throws CondemnedException when gc condemned something of it meanwhile
   */
  public VersionRecord commit(@Nullable Inserter sealed, RecordMaker maker) throws IOException {
    requireWritable();
    soundCatalog();
    return store()
        .commit(
            sealed,
            records -> {
              Catalog current = caughtUp(records);
              RecordAuthor author = new RecordAuthor(rights.principal().name(), now());
              VersionRecord made = maker.make(current);
              VersionRecord entry = made.author() == null ? made.by(author) : made;
              current.check(entry.change());
              byte[] payload = VersionRecordCodec.encode(entry);
              VersionRecordCodec.decode(payload); // one that cannot be read would stop everybody
              long number = records.append(payload, VersionRecordCodec.version(payload));
              try {
                current.apply(number, entry.change(), entry.author(), payload);
              } catch (CatalogFullException e) {
                catalogInMemory(records); // the record is what counts
              }
              return entry;
            });
  }

  /** The time by the clock that all hosts of the store share. */
  public Instant now() throws IOException {
    return store().parts().coordination().now();
  }

  /**
   * The catalog, with all records applied that there are now.
   *
   * @throws DamagedException if one is missing
   */
  public Catalog caughtUp(RecordLog records) throws IOException {
    try {
      Catalog current = catalog();
      if (location.host() != null) {
        new RestoredStore(location, storeCatalog, current, records).follow();
      }
      CatchUp.whole(current, records);
      return current;
    } catch (CatalogFullException | CatalogReadOnlyException e) {
      return catalogInMemory(records);
    }
  }

  /** Closes the catalog, so that it can be replaced. */
  public void closeCatalog() throws IOException {
    if (catalog != null) {
      catalog.close();
      catalog = null;
      catalogDamage = null;
      inMemory = false;
    }
  }

  @Override
  public void close() throws IOException {
    try {
      closeCatalog();
    } finally {
      reopenStore();
    }
  }
}
