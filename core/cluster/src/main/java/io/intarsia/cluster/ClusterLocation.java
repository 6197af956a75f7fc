package io.intarsia.cluster;

import io.intarsia.bytes.work.DiskServers;
import io.intarsia.cluster.database.BlobRows;
import io.intarsia.cluster.database.Changes;
import io.intarsia.cluster.database.CheckedDatabase;
import io.intarsia.cluster.database.ClusterCoordination;
import io.intarsia.cluster.database.Database;
import io.intarsia.cluster.database.HostIdentity;
import io.intarsia.cluster.database.HostLeases;
import io.intarsia.cluster.database.JournalRows;
import io.intarsia.cluster.database.LogRows;
import io.intarsia.cluster.database.NodeRows;
import io.intarsia.cluster.database.StandbySetting;
import io.intarsia.cluster.database.Values;
import io.intarsia.cluster.object.Bucket;
import io.intarsia.cluster.peer.net.PeerCalls;
import io.intarsia.cluster.recovery.DatabaseCheck;
import io.intarsia.cluster.recovery.Recovery;
import io.intarsia.cluster.recovery.RecoveryLog;
import io.intarsia.cluster.recovery.UnusedObjects;
import io.intarsia.store.CommitReserve;
import io.intarsia.store.HostCache;
import io.intarsia.store.Reserve;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreHeaderFile;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.cache.SpaceWatch;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.error.RecoveryNeededException;
import io.intarsia.store.error.StoreExistsException;
import io.intarsia.store.range.Downloads;
import io.intarsia.store.range.RangeCache;
import io.intarsia.store.session.NodeCalls;
import io.intarsia.store.session.Session;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A store whose blobs are in a bucket and whose values are in a database. */
public final class ClusterLocation implements StoreBackend, AutoCloseable {
  private static final int DOWNLOAD_THREADS = 8;

  /** Of the space that other files leave. The rest is for VMs' writes until the cache shrinks. */
  private static final double CACHE_SHARE = 0.8;

  private final DiskServers diskServers = new DiskServers();
  private final ClusterSettings settings;
  private final @Nullable Consumer<String> warnings;
  private final Database database;
  private final Bucket bucket;
  private final ClusterCoordination coordination;
  private final Values values;
  private final BlobRows rows;
  private final Changes changes;
  private final RecoveryLog recoveryLog;
  private final Recovery recovery;
  private final UnusedObjects unused;
  private final JournalRows journalRows;
  private final ClusterJournals journals;
  private final RangeCache cache;
  private final Downloads downloads;
  private final StagingArea staging;
  private final SpaceWatch spaceWatch;
  private final SpaceWatch reserveWatch;
  private final long hostId;
  private final HostLeases host;

  public ClusterLocation(ClusterSettings settings) throws IOException {
    this(settings, null);
  }

  /** Reports outages of a few seconds, and problems with a new store, to {@code warnings}. */
  public ClusterLocation(ClusterSettings settings, @Nullable Consumer<String> warnings)
      throws IOException {
    Consumer<String> log = warnings == null ? _ -> {} : warnings;
    this.settings = settings;
    this.warnings = warnings;

    this.database = settings.openDatabase(diskServers, log);
    this.bucket = settings.openBucket(diskServers, log);
    this.coordination =
        new ClusterCoordination(database, this::deleteUnused, this::tryCatchUp, this::timeline);
    DatabaseCheck check =
        new DatabaseCheck(database, bucket, () -> HostStore.read(settings.directory()));
    CheckedDatabase checked = new CheckedDatabase(database, check::confirm);
    Path temporary = settings.directory().resolve("tmp");
    this.staging = new StagingArea(temporary);
    this.values = new Values(checked, coordination);
    this.rows = new BlobRows(checked, coordination);
    this.changes = new Changes(checked);
    this.recoveryLog = new RecoveryLog(new LogRows(checked), values, check, bucket, temporary);
    this.recovery = new Recovery(check, recoveryLog, bucket, temporary);
    this.unused = new UnusedObjects(rows, recoveryLog, bucket);
    this.journalRows = new JournalRows(checked, coordination);
    this.journals = new ClusterJournals(journalRows, bucket, recoveryLog::store);
    this.cache = new RangeCache(settings.directory().resolve("cache"), settings.cacheBytes());
    this.downloads =
        new Downloads(cache, bucket::read, DOWNLOAD_THREADS, this::downloadTimeoutNanos);
    makePrivate(settings.directory());
    for (String directory : List.of("tmp", "cache")) {
      Files.createDirectories(settings.directory().resolve(directory));
    }
    HostIdentity identity = HostId.of(settings.directory());
    this.hostId = identity.id();
    NodeRows nodes = new NodeRows(database);
    NodeCalls calls = new PeerCalls(nodes::list, () -> nodes.agreement().secret());
    this.host = new HostLeases(database, identity, calls, journals, log);
    File cacheDirectory = settings.directory().resolve("cache").toFile();
    this.spaceWatch =
        SpaceWatch.start(cache.yieldingTo(() -> freeBytes(cacheDirectory), CACHE_SHARE));
    this.reserveWatch =
        SpaceWatch.start(new CommitReserve(settings.directory(), settings.servesVms()));
  }

  /**
   * A download may wait for hours on behalf of VMs. A lock holder that did would stop all hosts.
   */
  private long downloadTimeoutNanos() {
    return settings.servesVms() && coordination.holdsLock()
        ? settings.timeout().toNanos()
        : Long.MAX_VALUE;
  }

  /** The cache may be on another disk, or may have been deleted. */
  private long freeBytes(File cacheDirectory) {
    return (cacheDirectory.exists() ? cacheDirectory : directory().toFile()).getUsableSpace();
  }

  /** The directory holds data from all disks. */
  private static void makePrivate(Path directory) throws IOException {
    Files.createDirectories(directory);
    Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(directory);
    if (permissions.removeAll(PosixFilePermissions.fromString("------rwx"))) {
      Files.setPosixFilePermissions(directory, permissions);
    }
  }

  /** The ID by which other hosts know this one. */
  public long hostId() {
    return hostId;
  }

  /** The components of the location, for a node that must survive an outage of one of them. */
  public record Parts(
      Database database,
      Values values,
      BlobRows rows,
      Changes changes,
      RecoveryLog log,
      Recovery recovery,
      Bucket bucket,
      RangeCache cache,
      Downloads downloads) {}

  public Parts parts() {
    return new Parts(
        database, values, rows, changes, recoveryLog, recovery, bucket, cache, downloads);
  }

  @Override
  public DiskServers diskServers() {
    return diskServers;
  }

  @Override
  public void prepare() throws IOException {
    bucket.prepare();
    recovery.requireNoStore();
    HostStore.requireNone(directory());
    values.prepare();
    recovery.begin();
    if (exists() || !values.list("records/").isEmpty() || !rows.list("packs/").isEmpty()) {
      throw new StoreExistsException(
          "the database already contains a store: use that store, or specify another database");
    }
    if (warnings != null && bucket.hasVersioning()) {
      warnings.accept(
          "the bucket has versioning enabled, so gc cannot free space in it: add a lifecycle"
              + " rule that deletes noncurrent versions");
    }
  }

  @Override
  public void requireOwn(String store) throws IOException {
    HostStore.require(directory(), store);
  }

  @Override
  public void own(String store) {
    HostStore.own(directory(), store);
  }

  @Override
  public void upgrade() throws IOException {
    values.upgrade();
    tryCatchUp();
  }

  private long timeline() throws IOException {
    return recoveryLog.timeline();
  }

  private void tryCatchUp() {
    recoveryLog.tryCatchUp();
  }

  @Override
  public List<String> recover(boolean hasSources) throws IOException {
    return recovery.run(hasSources);
  }

  @Override
  public boolean hasLostChanges() throws IOException {
    return recovery.lostEnd().isConfirmed();
  }

  @Override
  public void forgetLostChanges() throws IOException {
    recovery.lostEnd().forget();
  }

  @Override
  public void adoptPacks() throws IOException {
    try (Session session = coordination.begin()) {
      unused.adoptPacks(session.id());
    }
  }

  @Override
  public Orphans checkObjects() throws IOException {
    recoveryLog.tryCatchUp();
    if (!recoveryLog.isComplete()) {
      try {
        recoveryLog.compact();
      } catch (ClusterException e) {
        throw new ClusterException(
            "the recovery log is incomplete, and cannot be rewritten: " + e.getMessage(), e);
      }
    }
    return unused.countOrphans();
  }

  @Override
  public long collectObjects() throws IOException {
    recoveryLog.compact();
    return unused.retireOrphans() + journals.deleteOrphans();
  }

  @Override
  public boolean exists() {
    try {
      return values.stamp(StoreHeaderFile.KEY) != null
          || values.stamp(StoreHeaderFile.COPY) != null;
    } catch (RecoveryNeededException e) {
      return true; // repair must be able to open it
    } catch (NoSuchFileException e) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void probeWrite() throws IOException {
    bucket.probeWrite();
  }

  @Override
  public @Nullable String replicationProblem() throws IOException {
    return StandbySetting.problem(database);
  }

  @Override
  public void probe() throws IOException {
    List<String> objects = rows.sample();
    for (String object : objects) {
      if (bucket.probe(object)) {
        return;
      }
    }
    if (!objects.isEmpty()) {
      throw new ClusterException(
          "the bucket "
              + settings.bucket()
              + " lacks the store's objects: check s3.bucket and s3.prefix in the cluster file");
    }
    bucket.probe(StoreHeaderFile.KEY); // for an empty store, any answer will do
  }

  @Override
  public ClusterCoordination coordination() {
    return coordination;
  }

  @Override
  public BlobStore blobs(String session) {
    return blobs(downloads, session);
  }

  private BlobStore blobs(Downloads view, String session) {
    return new ClusterBlobs(
        values, rows, bucket, recoveryLog, coordination, view, staging, session, null);
  }

  @Override
  public BlobStore originals() {
    return originals("none");
  }

  @Override
  public BlobStore originals(String session) {
    return blobs(downloads.originals(), session);
  }

  @Override
  public long storedBytes(String folder) throws IOException {
    return rows.bytes(folder);
  }

  @Override
  public void keepDeleted(int days) {
    rows.keep(days);
  }

  @Override
  public long keptBytes() throws IOException {
    return rows.keptBytes();
  }

  /** A bucket needs no reserve. */
  @Override
  public Reserve reserve() {
    return new Reserve() {
      @Override
      public void release() {}

      @Override
      public boolean releasePart() {
        return false;
      }

      @Override
      public void restore() {}
    };
  }

  @Override
  public Path directory() {
    return settings.directory();
  }

  @Override
  public HostLeases host() {
    return host;
  }

  @Override
  public HostCache cache() {
    return new ClusterCache(
        cache, bucket, settings.cacheBytes(), source -> blobs(downloads.from(source), "none"));
  }

  @Override
  public String name() {
    return "the cluster with the bucket " + settings.bucket();
  }

  /** Deletes the temporary files of dead sessions, and objects that are no longer needed. */
  private void deleteUnused() throws IOException {
    SessionTempFiles.delete(directory().resolve("tmp"), () -> coordination.live().keySet());
    unused.deleteExpired();
  }

  @Override
  public void close() {
    recoveryLog.awaitCompaction();
    spaceWatch.close();
    reserveWatch.close();
    downloads.close();
    journalRows.close();
    database.close();
    bucket.close();
  }
}
