package io.intarsia.library.live;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.catalog.Catalog;
import io.intarsia.catalog.CatalogChange;
import io.intarsia.catalog.CatalogChange.LiveCreated;
import io.intarsia.catalog.CatalogChange.LiveDiscarded;
import io.intarsia.catalog.CatalogChange.LiveGrouped;
import io.intarsia.catalog.CatalogChange.LiveRebased;
import io.intarsia.catalog.CatalogChange.LiveResized;
import io.intarsia.catalog.CatalogChange.LiveTakenOver;
import io.intarsia.catalog.LiveBase;
import io.intarsia.catalog.LiveEntry;
import io.intarsia.catalog.LiveHost;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NotFoundException;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.NearestName;
import io.intarsia.library.rights.ImagePermissions;
import io.intarsia.library.view.StoredDisk;
import io.intarsia.library.view.StoredImage;
import io.intarsia.library.workspace.VersionFinder;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.library.workspace.Workspaces;
import io.intarsia.store.HostCache;
import io.intarsia.store.RecordLog;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.crypt.KeyRing;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.session.Journals;
import io.intarsia.store.session.StoreHost;
import java.io.Closeable;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Live images in the records of a store. */
public record StoredLiveRecords(Workspaces workspaces) implements LiveRecords {
  /** The key length of AES-XTS-256. */
  private static final int KEY_BYTES = 64;

  @Override
  public List<LiveRecord> list() throws IOException {
    return list(_ -> true);
  }

  private List<LiveRecord> list(Predicate<String> name) throws IOException {
    return workspaces.call(
        workspace -> workspace.read(catalog -> new LiveList(workspace, catalog).named(name)));
  }

  @Override
  public LiveRecord find(String name) throws IOException {
    List<LiveRecord> found = list(name::equals);
    if (!found.isEmpty()) {
      return found.getFirst();
    }
    throw notFound(name, list());
  }

  static NotFoundException notFound(String name, List<LiveRecord> all) {
    String suggestion = NearestName.question(name, all.stream().map(LiveRecord::name).toList());
    return new NotFoundException(
        "there is no live image '"
            + name
            + "'"
            + (suggestion.isEmpty() ? "; run 'intarsia live' to list live images" : suggestion));
  }

  @Override
  public byte[] key(LiveRecord live) throws IOException {
    byte[] payload =
        workspaces.call(workspace -> {
          workspace.read(catalog -> requirePresent(workspace.permissions(), catalog, live));
          return workspace.readRecord(live.id());
        });
    return switch (VersionRecordCodec.decode(payload).change()) {
      case LiveCreated created -> created.key();
      case LiveTakenOver taken -> taken.key();
      default -> new byte[0];
    };
  }

  @Override
  public StoreKeys storeKeys() throws IOException {
    return workspaces.call(Workspace::keys);
  }

  @Override
  public void create(
      String name,
      ImageReference base,
      @Nullable Integer disk,
      @Nullable Long virtualBytes,
      Preparation preparation)
      throws IOException {
    create(name, false, preparation, initializer(base, disk, virtualBytes));
  }

  @Override
  public void createInCluster(
      String name,
      @Nullable ImageReference base,
      @Nullable Integer disk,
      @Nullable Long virtualBytes,
      boolean isLocal,
      Preparation preparation)
      throws IOException {
    StoreHost host = host();
    if (host == null) {
      LiveRecords.super.createInCluster(name, base, disk, virtualBytes, isLocal, preparation);
      return;
    }
    List<String> older = isLocal ? host.olderNodes(RecordLog.JOURNAL_VERSION) : List.of();
    if (!older.isEmpty()) {
      throw new OlderNodesException(older);
    }
    create(name, isLocal, preparation, initializer(base, disk, virtualBytes));
  }

  private static Initializer initializer(
      @Nullable ImageReference base, @Nullable Integer disk, @Nullable Long virtualBytes) {
    return (workspace, catalog) -> {
      if (base == null) {
        return new InitialState(Objects.requireNonNullElse(virtualBytes, 0L), null);
      }
      var found = VersionFinder.version(workspace, catalog, base);
      return new InitialState(
          cloneSize(workspace, found, disk, virtualBytes),
          new LiveBase(found.version().id(), found.version().manifest(), disk == null ? 0 : disk));
    };
  }

  /** Checks the arguments of {@link #create}, and returns the size of the live image. */
  static long cloneSize(
      Workspace workspace,
      VersionFinder.Found found,
      @Nullable Integer disk,
      @Nullable Long virtualBytes)
      throws IOException {
    StoredImage image = StoredImage.of(workspace.objects(), found.manifest());
    if (disk == null && image.disks().size() > 1) {
      throw new LibraryException(
          found.name() + " has " + image.disks().size() + " disks: choose one with --disk");
    }
    StoredDisk chosen = image.disk(found.name(), disk == null ? 0 : disk);
    long size = chosen.manifest().size();
    if (virtualBytes != null && virtualBytes < size) {
      throw new LibraryException(
          "a clone cannot be smaller than " + found.name() + " (" + size + " bytes)");
    }
    return virtualBytes == null ? size : virtualBytes;
  }

  @Override
  public void createEmpty(String name, long virtualBytes, Preparation preparation)
      throws IOException {
    create(name, false, preparation, initializer(null, null, virtualBytes));
  }

  private record InitialState(long virtualBytes, @Nullable LiveBase base) {}

  @FunctionalInterface
  private interface Initializer {
    InitialState of(Workspace workspace, Catalog catalog) throws IOException;
  }

  private void create(
      String name, boolean isLocal, Preparation preparation, Initializer initializer)
      throws IOException {
    ImageReference.checkName(name);
    change((workspace, catalog) -> {
      workspace.permissions().requireLiveImages();
      String stored = LiveNames.of(workspace.permissions(), catalog).toStore(name);
      InitialState initial = initializer.of(workspace, catalog);
      byte[] key = newKey(workspace);
      preparation.prepare(catalog.lastRecord() + 1, initial.virtualBytes(), key);
      return new LiveCreated(
          stored,
          workspace.permissions().principal().name(),
          workspace.now(),
          initial.virtualBytes(),
          key,
          initial.base(),
          LiveHosts.here(workspace),
          isLocal);
    });
  }

  /** A new overlay key; empty if the store is not encrypted. */
  static byte[] newKey(Workspace workspace) throws IOException {
    byte[] key = new byte[workspace.keys() instanceof KeyRing ? KEY_BYTES : 0];
    new SecureRandom().nextBytes(key);
    return key;
  }

  @Override
  public void takeOver(String name, Preparation preparation) throws IOException {
    takeOver(find(name), preparation);
  }

  @Override
  public void takeOver(LiveRecord live, Preparation preparation) throws IOException {
    List<MovedDisk> disks = groupOf(live).stream().map(disk -> new MovedDisk(disk, 0)).toList();
    takeOver(disks, null, preparation, () -> {});
  }

  @Override
  public void move(List<MovedDisk> disks, Move move, Preparation preparation, IoAction lastChance)
      throws IOException {
    takeOver(disks, move, preparation, lastChance);
  }

  private void takeOver(
      List<MovedDisk> disks, @Nullable Move move, Preparation preparation, IoAction lastChance)
      throws IOException {
    append((workspace, catalog) -> {
      List<VersionRecord> records =
          new TakeOver(workspace, catalog, move).of(disks, false, preparation);
      LiveJournals journals = journals();
      if (journals != null) {
        journals.stored().fence(disks.stream().map(disk -> disk.live().id()).toList());
      }
      lastChance.run();
      return records;
    });
  }

  @Override
  public List<List<LiveRecord>> groups() throws IOException {
    return workspaces.call(
        workspace -> workspace.read(catalog -> new LiveList(workspace, catalog).groups()));
  }

  @Override
  public void group(List<LiveRecord> disks) throws IOException {
    requireNoOlderNodes();
    change((workspace, catalog) -> {
      for (LiveRecord live : disks) {
        requirePresent(workspace.permissions(), catalog, live);
      }
      return new LiveGrouped(disks.stream().map(LiveRecord::id).toList());
    });
  }

  @Override
  public void resize(LiveRecord live, long virtualBytes) throws IOException {
    if (host() != null) {
      requireNoOlderNodes();
      change((workspace, catalog) ->
          new LiveResized(
              requirePresent(workspace.permissions(), catalog, live).id(), virtualBytes));
    }
  }

  private void requireNoOlderNodes() throws IOException {
    List<String> older =
        workspaces.call(
            workspace -> workspace.read(catalog -> OlderNodesException.find(host(), catalog)));
    if (!older.isEmpty()) {
      throw new OlderNodesException(older);
    }
  }

  @Override
  public LiveOrigins origins() throws IOException {
    return workspaces.call(workspace ->
        workspace.read(catalog ->
            LiveOrigins.read(
                new LiveList(workspace, catalog).named(_ -> true),
                new LiveHosts(workspace, catalog))));
  }

  @Override
  public Closeable use(LiveRecord live) {
    return use(LiveHosts.use(live.id()));
  }

  @Override
  public Closeable attend() {
    StoreHost host = workspaces.location().host();
    return use("host/" + (host == null ? "" : host.id()));
  }

  private Closeable use(String what) {
    StoreHost host = workspaces.location().host();
    return host == null ? () -> {} : host.use(what)::close;
  }

  @Override
  public LiveRecord rebase(LiveRecord live, ImageReference version, int firstLayer)
      throws IOException {
    VersionRecord written =
        change((workspace, catalog) -> {
          requirePresent(workspace.permissions(), catalog, live);
          var found = VersionFinder.version(workspace, catalog, version).version();
          return new LiveRebased(
              live.id(), new LiveBase(found.id(), found.manifest(), 0), firstLayer);
        });
    releaseAutomaticCommits();
    LiveBase base = ((LiveRebased) written.change()).base();
    return new LiveRecord(
        live.id(),
        live.name(),
        live.owner(),
        live.virtualBytes(),
        new LiveRecord.Base(
            version.name(),
            base.version().number(),
            Fingerprint.read(base.manifest(), 0).toHex(),
            base.disk(),
            null),
        firstLayer,
        live.home());
  }

  @Override
  public List<LiveRecord> commitPrivately(List<CutDisk> disks, long cutNanos) throws IOException {
    StoreHost host = host();
    if (host != null) {
      host.requireUnique();
    }
    return workspaces.call(workspace -> new AutomaticCommit(workspace, disks, cutNanos).run());
  }

  /** Best effort, since the next commit or discard does the same. */
  private void releaseAutomaticCommits() {
    try {
      workspaces.call(workspace -> {
        AutomaticRecords.removeUnused(workspace);
        return true;
      });
    } catch (IOException e) {
      DebugLog.ignored("cannot remove unused automatic commits", e);
    }
  }

  @Override
  public int disksOfBase(LiveRecord live) throws IOException {
    LiveRecord.Base base = live.base();
    if (base != null && base.changes() != null) {
      return base.changes().versionDisks();
    }
    return base == null
        ? 0
        : workspaces.call(workspace -> {
          Fingerprint manifest = Fingerprint.parse(base.id());
          VersionFinder.requireReadable(workspace, manifest);
          return StoredImage.of(workspace.objects(), manifest).disks().size();
        });
  }

  @Override
  public boolean isDiscarded(long id) throws IOException {
    return !discarded(List.of(id)).isEmpty();
  }

  @Override
  public List<Long> discarded(List<Long> ids) throws IOException {
    return workspaces.call(workspace -> workspace.read(catalog -> discarded(catalog, ids)));
  }

  private static List<Long> discarded(Catalog catalog, List<Long> ids) throws IOException {
    long last = catalog.lastRecord(); // read first, so that a newly created one is not reported
    Set<Long> present =
        catalog.liveImages().stream().map(LiveEntry::id).collect(Collectors.toSet());
    return ids.stream().filter(id -> id <= last && !present.contains(id)).toList();
  }

  @Override
  public void discard(LiveRecord live) throws IOException {
    change((workspace, catalog) -> {
      requirePresent(workspace.permissions(), catalog, live);
      return new LiveDiscarded(live.id());
    });
    releaseAutomaticCommits();
    LiveJournals journals = journals();
    if (journals != null) {
      journals.delete(live.id());
    }
  }

  @Override
  public @Nullable LiveJournals journals() {
    StoreHost host = host();
    Journals stored = host == null ? null : host.journals();
    return host == null || stored == null ? null : new LiveJournals(workspaces, host, stored);
  }

  @Override
  public @Nullable StoreHost host() {
    return workspaces.location().host();
  }

  @Override
  public List<OrphanedOverlay> orphans(List<String> directories) throws IOException {
    return workspaces.call(workspace -> {
      LiveHost here = LiveHosts.here(workspace);
      return here != null
          ? workspace.read(catalog -> new OrphanSearch(workspace, catalog, here).among(directories))
          : List.of();
    });
  }

  @Override
  public Closeable cacheUploads() {
    HostCache cache = workspaces.location().cache();
    return cache == null ? () -> {} : cache.cacheUploads();
  }

  @Override
  public void probe() throws IOException {
    workspaces.location().probeWrite();
  }

  @Override
  public boolean trySync() throws IOException {
    try {
      return workspaces.call(workspace ->
          workspace
              .store()
              .commit(
                  null,
                  records -> {
                    records.sync();
                    workspace.caughtUp(records);
                    return true;
                  }));
    } catch (ClusterException e) {
      DebugLog.ignored("cannot sync the records", e);
      return false;
    }
  }

  static LiveEntry requirePresent(ImagePermissions permissions, Catalog catalog, LiveRecord live)
      throws IOException {
    for (LiveEntry entry : catalog.liveImages()) {
      if (entry.id() == live.id() && permissions.mayUse(entry)) {
        return entry;
      }
    }
    throw new LibraryException("the live image '" + live.name() + "' was discarded");
  }

  @FunctionalInterface
  private interface Maker<T> {
    T make(Workspace workspace, Catalog catalog) throws IOException;
  }

  private VersionRecord change(Maker<CatalogChange> change) throws IOException {
    return append(
            (workspace, catalog) -> List.of(VersionRecord.of(change.make(workspace, catalog))))
        .getFirst();
  }

  private List<VersionRecord> append(Maker<List<VersionRecord>> records) throws IOException {
    StoreHost host = host();
    if (host != null) {
      host.requireUnique();
    }
    return workspaces.call(
        workspace -> workspace.commitAll(null, catalog -> records.make(workspace, catalog)));
  }
}
