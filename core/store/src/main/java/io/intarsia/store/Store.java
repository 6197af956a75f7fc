package io.intarsia.store;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Budget;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Replacement;
import io.intarsia.store.cache.CacheDirectory;
import io.intarsia.store.cache.FilePages;
import io.intarsia.store.cache.FrameFiles;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeyChanges;
import io.intarsia.store.crypt.KeyRing;
import io.intarsia.store.crypt.KeySource;
import io.intarsia.store.crypt.ScratchCipher;
import io.intarsia.store.crypt.Secret;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.error.CondemnedException;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.KeyException;
import io.intarsia.store.error.NoSuchStoreException;
import io.intarsia.store.error.ReadOnlyStoreException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.error.StoreExistsException;
import io.intarsia.store.error.StoreFullException;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.frame.FrameCodec;
import io.intarsia.store.heal.ParityBlobs;
import io.intarsia.store.index.Index;
import io.intarsia.store.index.IndexLayout;
import io.intarsia.store.index.IndexView;
import io.intarsia.store.index.SegmentNames;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.read.FrameCache;
import io.intarsia.store.read.IndexPlaces;
import io.intarsia.store.read.PackReader;
import io.intarsia.store.read.StoreReader;
import io.intarsia.store.read.SuspectPacks;
import io.intarsia.store.record.BlobRecordLog;
import io.intarsia.store.record.RecordCopies;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.ReadOnlyCoordination;
import io.intarsia.store.session.Session;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** An open store. Thread-safe; several processes may open it at once. */
public final class Store implements AutoCloseable {
  /** A frame, its delta bases and their compressed forms, in progress or queued. */
  private static final int FRAMES_PER_THREAD = 6;

  private final StoreBackend location;
  private final StoreHeader header;
  private final StoreSettings settings;
  private final Access access;
  private final @Nullable Session session;
  private final StoreParts parts;
  private final ParityBlobs files;
  private final FrameFiles cachedFrames;
  private final StoreReader reader;
  private final AtomicBoolean committing = new AtomicBoolean();
  private final BlobRecordLog records;
  private final BlobRecordLog writableRecords;
  private final IndexMerging merging;
  private final Set<Inserter> inserters = ConcurrentHashMap.newKeySet();
  private final List<DamagedException> damages = new ArrayList<>();

  private volatile Predicate<Fingerprint> elsewhere = _ -> false;
  private volatile boolean hasFailedInserter;

  Store(
      StoreBackend location,
      StoreHeader header,
      Access access,
      StoreKeys keys,
      @Nullable Session session,
      BlobStore raw)
      throws IOException {
    this.location = location;
    this.header = header;
    this.access = access;
    this.session = session;
    DamagedException headerDamage = StoreHeaderFile.damage(raw);
    if (headerDamage != null) {
      tolerate(headerDamage);
    }
    this.settings = readSettings(keys.blobs(raw));
    location.keepDeleted(settings.gc().keepDays());
    Budget.raiseThreadCost((long) FRAMES_PER_THREAD * settings.options().frameSize());
    this.files = new ParityBlobs(raw, maxPackBytes(), location.workers().sealers());
    BlobStore blobs = keys.blobs(files);
    long sessionId = session == null ? 0 : session.id();
    Index index = index(blobs);
    IndexPlaces places = new IndexPlaces(index, blobs, location.cachesIndex());
    FrameCodec codec = new FrameCodec(settings.options().compressionLevel());
    this.parts =
        new StoreParts(
            blobs,
            session == null
                ? new ReadOnlyCoordination(location.coordination())
                : location.coordination(),
            sessionId,
            index,
            new SegmentNames(sessionId),
            new AtomicInteger(),
            codec,
            new PackReader(blobs, codec, places, suspects(index, raw)),
            location.reserve(),
            location.workers(),
            keys);
    this.cachedFrames =
        new FrameFiles(new CacheDirectory(location.directory()), keys, access == Access.WRITE);
    this.reader = new StoreReader(places, parts.packs(), keys.fingerprints());
    this.merging = new IndexMerging(parts);
    this.records = new BlobRecordLog(blobs, new AtomicBoolean(), location.keepsCopies(), _ -> {});
    this.writableRecords = new BlobRecordLog(blobs, committing, location.keepsCopies(), _ -> {});
  }

  /** The pack size plus the last frames and the table of contents; 0 if parity is disabled. */
  private long maxPackBytes() {
    StoreOptions options = settings.options();
    long overshoot = Math.max(2L * options.frameSize(), options.packSize() / 64);
    return settings.heals() ? options.packSize() + overshoot : 0;
  }

  private StoreSettings readSettings(BlobStore blobs) throws IOException {
    try {
      return new SettingsFiles(location, blobs, header).read();
    } catch (DamagedException e) {
      tolerate(e);
      return StoreSettings.first(header);
    }
  }

  /** Where {@code condemned} is damaged, all packs count as live. */
  private Index index(BlobStore blobs) throws IOException {
    if (access != Access.READ_DAMAGED) {
      return new Index(blobs);
    }
    try {
      Condemned.read(blobs);
      return new Index(blobs);
    } catch (DamagedException e) {
      tolerate(e);
      return new Index(blobs, Condemned.NONE);
    }
  }

  /** Records damage that reads find. Condemned packs are expected to fail: gc deletes them. */
  private Consumer<PackId> suspects(Index index, BlobStore raw) {
    SuspectPacks suspects = new SuspectPacks(raw);
    return pack -> {
      if (access == Access.WRITE && !location.isMirror() && !index.view().isCondemned(pack)) {
        suspects.add(pack);
      }
    };
  }

  private void tolerate(DamagedException damage) throws DamagedException {
    if (access != Access.READ_DAMAGED) {
      throw damage;
    }
    damages.add(damage);
  }

  /**
   * Creates a store, mode 0700, and opens it for writing.
   *
   * @param directory absent, or an empty directory
   * @throws StoreExistsException if it is not empty
   */
  public static Store create(Path directory, StoreOptions options) throws IOException {
    return create(StoreBackend.of(directory), options);
  }

  public static Store create(StoreBackend location, StoreOptions options) throws IOException {
    StoreCreation.plain(location, options);
    return open(location, Access.WRITE, StoreKeys.none());
  }

  /** Creates an encrypted store with the key {@code first}, and opens it for writing. */
  public static Encrypted createEncrypted(StoreBackend location, StoreOptions options, Secret first)
      throws IOException {
    KeyChanges.Created created = StoreCreation.encrypted(location, options, first);
    return new Encrypted(open(location, Access.WRITE, created.keys()), created.recoveryKey());
  }

  /** A new encrypted store and the only copy of its recovery key. */
  public record Encrypted(Store store, String recoveryKey) {}

  /** Opens a store that is not encrypted; see {@link #open(StoreBackend, Access, StoreKeys)}. */
  public static Store open(Path directory, Access access) throws IOException {
    return open(StoreBackend.of(directory), access, KeySource.NONE);
  }

  public static Store open(StoreBackend location, Access access, KeySource keys)
      throws IOException {
    header(location); // without a header there is no store, even if keys exist
    return open(location, access, StoreKeys.open(location, keys));
  }

  /**
   * Opens a store and begins a session, which stops gc from deleting data that may be read. With
   * {@link Access#READ} on read-only storage there is no session, so a concurrent gc can cause
   * missing chunks.
   *
   * @throws NoSuchStoreException if there is no store
   */
  public static Store open(StoreBackend location, Access access, StoreKeys keys)
      throws IOException {
    return StoreOpening.open(location, access, keys);
  }

  /** Opens a store for best-effort reading after {@code damage} prevented a normal open. */
  public static Store openDamaged(StoreBackend location, StoreKeys keys, DamagedException damage)
      throws IOException {
    Store store = open(location, Access.READ_DAMAGED, keys);
    if (store.damages.isEmpty()) {
      store.damages.add(damage);
    }
    return store;
  }

  /** Names a temporary file, ending in {@code purpose}, that may outlive this open store. */
  public TemporaryFile temporaryFile(String purpose) throws IOException {
    requireWritable();
    ScratchCipher cipher = parts.keys().isEncrypted() ? new ScratchCipher() : null;
    return TemporaryFile.begin(directory(), parts.coordination(), purpose, cipher);
  }

  public static boolean exists(Path directory) {
    return StoreBackend.of(directory).exists();
  }

  /**
   * Reads the records without opening the store, which avoids the index and a session. Reports the
   * damage of each record that is read from its copy.
   */
  public static RecordLog records(
      StoreBackend location, StoreKeys keys, Consumer<DamagedException> bypassed)
      throws IOException {
    StoreOpening.requireMatching(header(location), keys);
    return new BlobRecordLog(
        keys.blobs(location.blobs()), new AtomicBoolean(), location.keepsCopies(), bypassed);
  }

  /** Reads the header without opening the store. */
  public static StoreHeader header(StoreBackend location) throws IOException {
    return StoreOpening.readHeader(location);
  }

  public StoreHeader header() {
    return header;
  }

  /** The settings at the time this store was opened. */
  public StoreSettings settings() {
    return settings;
  }

  /**
   * Changes the settings for future opens; this instance keeps the old ones.
   *
   * @throws IllegalArgumentException if the new settings have a different chunk size
   */
  public StoreSettings change(UnaryOperator<StoreSettings> change) throws IOException {
    requireWritable();
    try (var _ = parts.coordination().lock(Coordination.Lock.COMMIT)) {
      Replacement replacement = Replacement.begin(parts.blobs(), StoreSettingsFile.KEY);
      StoreSettings changed = change.apply(SettingsFiles.of(this).read());
      if (changed.options().chunkSize() != header.chunkSize()) {
        throw new IllegalArgumentException("the chunk size of a store cannot be changed");
      }
      SettingsFiles.of(this).replace(replacement, StoreSettingsFile.encode(changed));
      location.keepDeleted(changed.gc().keepDays());
      return changed;
    }
  }

  /** The directory for the store's host-local files. */
  public Path directory() {
    return location.directory();
  }

  public StoreBackend location() {
    return location;
  }

  /** The raw files of this store, including parity. */
  public ParityBlobs files() {
    return files;
  }

  /** The parts of this store, for its maintenance. */
  public StoreParts parts() {
    return parts;
  }

  public Fingerprints fingerprints() {
    return parts.fingerprints();
  }

  /** Throws {@link KeyException} if the store is not encrypted. */
  public KeyChanges keyChanges() throws IOException {
    requireWritable();
    if (parts.keys() instanceof KeyRing ring) {
      return new KeyChanges(ring, files, parts.coordination());
    }
    throw new KeyException(directory() + " is not encrypted, so it has no keys");
  }

  /** The reader of this store; always the same one. */
  public ChunkReader reader() {
    return reader;
  }

  /** Returns a reader that uses a shared frame cache. */
  public ChunkReader reader(FrameCache cache) {
    return reader.with(cache, cachedFrames, location.diskServers());
  }

  /**
   * Runs work with a reader that has cached nothing, and opens packs in other raw files. The
   * store's own readers then use the same files, even if a pack was replaced since they opened it.
   */
  public void readThrough(BlobStore raw, IoConsumer<ChunkReader> work) throws IOException {
    IndexPlaces places = new IndexPlaces(parts.index(), parts.blobs(), location.cachesIndex());
    try (PackReader packs = new PackReader(parts.keys().blobs(raw), parts.codec(), places)) {
      work.accept(new StoreReader(places, packs, parts.fingerprints()));
    }
    parts.packs().close(); // it opens them again on demand
  }

  /** The read cache's copies of rebuilt image files. */
  public FilePages filePages() {
    return new FilePages(cachedFrames);
  }

  /** Deletes the read cache's copies of packs that are gone or about to be deleted. */
  public void pruneReadCache() throws IOException {
    CacheDirectory cache = cachedFrames.directory();
    if (access == Access.WRITE && cache.exists()) {
      IndexView view = parts.index().refresh();
      Set<String> kept = new HashSet<>();
      for (PackId pack : Index.covered(view)) {
        if (!view.isCondemned(pack)) {
          kept.add(pack.toString());
        }
      }
      cache.discard(pack -> !kept.contains(pack) && !FilePages.isFile(pack));
    }
  }

  /**
   * Returns a reader for callers that read most of a version. It locates most chunks through the
   * packs' tables of contents (using up to 40 MB) instead of the index.
   */
  public ChunkReader bulkReader() {
    return reader.withTables();
  }

  /** Makes future inserters skip the matching chunks, which another store must then supply. */
  public void leaveOut(Predicate<Fingerprint> chunks) {
    elsewhere = chunks;
  }

  boolean isElsewhere(Fingerprint chunk) {
    return elsewhere.test(chunk);
  }

  /** An inserter that compresses on the shared threads of the process. */
  public Inserter inserter() throws IOException {
    return inserter(parts.workers().compressors());
  }

  /** An inserter that compresses on the threads of {@code compressors}. */
  public Inserter inserter(Executor compressors) throws IOException {
    requireWritable();
    parts.index().refresh();
    mergeIndex();
    Inserter inserter = new Inserter(this, parts, compressors);
    inserters.add(inserter);
    return inserter;
  }

  /** Starts a background merge of index segments if there are too many. */
  void mergeIndex() {
    merging.startIfDue();
  }

  void forget(Inserter inserter) {
    inserters.remove(inserter);
    if (!inserter.isSealed() && inserter.counts().newChunks() > 0) {
      hasFailedInserter = true;
    }
  }

  /**
   * Publishes the chunk packs that no index segment covers and no live session owns. This lists all
   * packs, so opening a store does it only after a session has died. It does nothing if the store
   * is read-only or full, or its database is down.
   */
  public void publishOrphans() throws IOException {
    if (access != Access.WRITE || location.isMirror()) {
      return;
    }
    try {
      OrphanPacks.publish(parts);
    } catch (StoreFullException | ClusterException e) {
      DebugLog.ignored("cannot index orphaned packs", e);
      parts.index().refresh();
    }
  }

  /**
   * Runs an action under the commit lock, which excludes all other threads and processes.
   *
   * @param sealed the sealed inserter that put or referenced every object in the records, if any
   * @throws CondemnedException if gc condemned referenced data; the action has not run
   */
  public <T extends @Nullable Object> T commit(@Nullable Inserter sealed, CommitAction<T> action)
      throws IOException {
    requireWritable();
    if (sealed != null && !sealed.isSealed()) {
      throw new IllegalStateException("the inserter is not sealed");
    }
    try (var _ = parts.coordination().lock(Coordination.Lock.COMMIT)) {
      PackId condemned = sealed == null ? null : sealed.firstCondemned();
      if (condemned != null) {
        throw new CondemnedException(PackLayout.key(condemned));
      }
      if (sealed != null) {
        // this commit may depend on segments that other processes have not synced
        parts.blobs().sync(IndexLayout.PREFIX);
      }
      long appendedBefore = writableRecords.appended();
      committing.set(true);
      T done;
      try {
        done = action.run(writableRecords);
      } finally {
        committing.set(false);
      }
      restoreReserve(); // first, so that the copies cannot use up the reserve on a full disk
      long appended = writableRecords.appended() - appendedBefore;
      if (appended > 0 && location.keepsCopies()) {
        new RecordCopies(parts.blobs()).afterCommit(appended, writableRecords.lastKnown());
      }
      return done;
    }
  }

  /** Failures are ignored: this commit is done, and the next one tries again. */
  private void restoreReserve() {
    try {
      parts.reserve().restore();
    } catch (IOException e) {
      DebugLog.ignored("cannot restore the space reserve", e);
      return;
    }
  }

  /**
   * Releases part of the reserve so that a removal can be recorded on a full disk; the next commit
   * restores it. Returns false if there was nothing to release.
   */
  public boolean releaseReserve() throws IOException {
    requireWritable();
    return parts.reserve().releasePart();
  }

  public RecordLog records() {
    return records;
  }

  /** Sizes, from the index and the file system. */
  public StoreStats stats() throws IOException {
    return StatsCount.of(location, parts.index().refresh());
  }

  /** Throws if the store was opened read-only or despite damage. Call before writing. */
  public void requireWritable() throws StoreException {
    requireIntact();
    if (access != Access.WRITE) {
      throw new ReadOnlyStoreException(directory());
    }
  }

  /** Throws the damage that the store was opened with, if any. */
  public void requireIntact() throws DamagedException {
    if (!damages.isEmpty()) {
      throw damages.getFirst();
    }
  }

  /** Damage outside packs that reads have worked around. */
  public List<DamagedException> damages() {
    return List.copyOf(damages);
  }

  /** Ends the session, abandons open inserters and waits for any index merge. */
  @Override
  public void close() throws IOException {
    for (Inserter inserter : List.copyOf(inserters)) {
      inserter.close();
    }
    try {
      merging.await();
    } finally {
      end();
    }
  }

  private void end() throws IOException {
    cachedFrames.close();
    parts.packs().close();
    parts.codec().close();
    parts.index().unload();
    files.await();
    if (session == null) {
      return;
    }
    if (hasFailedInserter && OrphanPacks.areLeftBy(parts)) {
      session.abandon();
    } else {
      session.close();
    }
  }
}
