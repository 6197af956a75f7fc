package io.intarsia.live;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.LiveRecords;
import io.intarsia.library.live.OlderNodesException;
import io.intarsia.library.live.OrphanedOverlay;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.record.VersionTrust;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.live.overlay.LayeredDisk;
import io.intarsia.live.overlay.OverlayEpochs;
import io.intarsia.store.crypt.KeyRing;
import io.intarsia.store.crypt.StoreKeys;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The live images of a store. One process at a time has a live image open; its users within the
 * process share one disk. Thread-safe.
 */
public final class LiveImages implements LiveService {
  private final LibraryServices library;
  private final LiveDirectory directory;
  private final LiveStates states;
  private final OverlayReporter reporter;
  private final Orphans orphans;
  private final DiskGroups groups;
  private final WriteAllowance allowance;
  private final JournalWatch journalWatch;

  /** By ID. A closed image still references its caches, so each open evicts the closed ones. */
  private final Map<Long, OpenImage> open = new ConcurrentHashMap<>();

  private final KeyFollower follower = new KeyFollower(open.values());

  /** The names of the images that were opened for writing. */
  private final Set<String> used = new TreeSet<>();

  /** The ids of the images that were opened since the last {@link #takeOpened}. */
  private final Set<Long> opened = ConcurrentHashMap.newKeySet();

  /** The names of the temporary images that this instance created and has not discarded. */
  private final Set<String> temporary = ConcurrentHashMap.newKeySet();

  /** The ids of the images to which this instance writes only edits. */
  private final Set<Long> edited = ConcurrentHashMap.newKeySet();

  private @Nullable Consumer<CheckInResult> commitListener;

  /** Closed when this host stops serving live images. */
  private @Nullable Closeable presence;

  public LiveImages(Library opened) {
    this.library = LibraryServices.of(opened);
    this.directory = new LiveDirectory(library.directory());
    this.states = new LiveStates(library);
    this.reporter = new OverlayReporter(library);
    this.orphans = new Orphans(library, directory);
    this.allowance = new WriteAllowance(directory.root());
    this.groups = new DiskGroups(library, this::newPrivateCommit, this::inUse);
    this.journalWatch = new JournalWatch(library, this, open.values());
  }

  JournalWatch journalWatch() {
    return journalWatch;
  }

  /**
   * Makes commits respect the disks that VMs have open together, even before that is recorded.
   *
   * @param vms the names of each connected VM's live images
   */
  public void observe(Supplier<Collection<Set<String>>> vms) {
    groups.observe(vms);
  }

  @Override
  public List<LiveImage> list() throws IOException {
    List<LiveImage> images = new ArrayList<>(describe(records().list()));
    for (OrphanedOverlay orphan : orphans.list()) {
      images.add(orphans.describe(orphan));
    }
    return images;
  }

  /** Lists only the live images on this host. */
  public List<LiveImage> listHere() throws IOException {
    return describe(records().list().stream().filter(LiveRecord::isHere).toList());
  }

  private List<LiveImage> describe(List<LiveRecord> records) throws IOException {
    return states.of(records).stream().map(LiveState::image).toList();
  }

  @Override
  public LiveImage find(String name) throws IOException {
    return states.find(name).image();
  }

  /** The backing disk of a live image; null if it started empty. */
  public LiveRecord.@Nullable Base baseOf(String name) throws IOException {
    return records().find(name).base();
  }

  /** Opens the backing disk of a live image, without its writes; empty if it has none. */
  public ByteSource openBase(String name) throws IOException {
    return OpenImage.base(library, records().find(name));
  }

  private LiveRecords records() {
    return library.liveRecords();
  }

  @Override
  public void create(CloneRequest request) throws IOException {
    create(request.name(), request.base(), request.disk(), request.size(), request.durability());
  }

  @Override
  public void createEmpty(EmptyRequest request) throws IOException {
    create(request.name(), null, null, request.size(), request.durability());
  }

  private void create(
      String name,
      @Nullable ImageReference base,
      @Nullable Integer disk,
      @Nullable Long size,
      @Nullable Durability durability)
      throws IOException {
    add(overlay -> {
      if (durability != null) {
        records().createInCluster(name, base, disk, size, durability == Durability.LOCAL, overlay);
      } else if (base == null) {
        records().createEmpty(name, Objects.requireNonNull(size), overlay);
      } else {
        records().create(name, base, disk, size, overlay);
      }
    });
  }

  public DiskServers diskServers() {
    return library.diskServers();
  }

  /** Writes the records of new live images on this host, and returns the first id. */
  private long add(IoConsumer<LiveRecords.Preparation> recording) throws IOException {
    directory.deleteDiscarded(records());
    List<Long> created = new ArrayList<>();
    recording.accept((id, size, key) -> {
      directory.create(id, size, key);
      created.add(id);
    });
    created.forEach(reporter::send);
    return created.getFirst();
  }

  @Override
  public void resize(String name, long size) throws IOException {
    LiveRecord live = OtherHosts.toOpen(records(), name);
    if (directory.exists(live) && !LiveLock.isTaken(directory.of(live))) {
      OverlayEpochs epochs = OverlayEpochs.of(directory.layers(live));
      if (epochs.oldest() < epochs.newest()) {
        commitPrivately(List.of(name)); // a rotation has added a layer, and only one can grow
      }
    }
    try (LiveLock _ = LiveLock.take(directory.of(live), name)) {
      LiveRecord now = OtherHosts.toOpen(records(), name);
      new AbsentUsers(library).requireNone(now, "shut down its VM first");
      extend(now, size);
      records().resize(now, size);
    } catch (OlderNodesException e) {
      commitPrivately(List.of(name)); // every release takes the size from the base
    }
  }

  /** In a cluster, a size that the overlay has but the records lack is accepted again. */
  private void extend(LiveRecord live, long size) throws IOException {
    long before = LayeredDisk.size(directory.layers(live), live.firstLayer());
    if (size == before && size > live.virtualBytes() && live.home() != null) {
      return;
    }
    if (size <= before) {
      throw new LibraryException(
          "'" + live.name() + "' is already " + before + " bytes; live images cannot shrink");
    }
    if (!LayeredDisk.extend(directory.layers(live), live.firstLayer(), size)) {
      throw new LibraryException(
          "a commit of '"
              + live.name()
              + "' was interrupted; run the commit again, then resize the live image");
    }
  }

  @Override
  public void takeOver(TakeOverRequest request) throws IOException {
    String name = request.name();
    if (!request.force() && records().host() != null) {
      List<LiveRecord> disks = records().groupOf(records().find(name));
      if (new PlannedTakeover(library).tryMove(disks)) {
        return;
      }
      OtherHosts.requireNothingToCommit(records(), states.of(disks));
    }
    takeOverUnasked(name, request.force());
  }

  private void takeOverUnasked(String name, boolean isForced) throws IOException {
    if (records().host() == null) {
      add(overlay -> records().takeOver(name, overlay));
      return;
    }
    LiveRecord live = records().find(name);
    if (live.isHere()
        && WriterHost.read(library, live.id()) == null
        && records().groupOf(live).size() > 1) {
      return; // a script names each disk of a VM, and the first has brought the others
    }
    add(overlay -> JournalReplay.takeOver(library, live, isForced, overlay));
  }

  /** Forces a takeover if the live image still has the {@linkplain LiveState#mark mark} seen. */
  public void takeOver(String name, String seen) throws IOException {
    LiveState now = states.find(name);
    now.require(seen);
    add(overlay -> JournalReplay.takeOver(library, now.record(), false, overlay));
  }

  /**
   * Creates a live image of a single-disk version, using {@code name} as a prefix. If this process
   * dies, the next call discards it. It is meant for an {@linkplain #beginEdit edit}.
   *
   * @param size of the disk in bytes; null keeps the version's size
   */
  public TemporaryImage createTemporary(String name, ImageReference base, @Nullable Long size)
      throws IOException {
    int disks = library.show(base).disks().size();
    if (disks > 1) {
      throw new LibraryException(
          base + " has " + disks + " disks; this command supports only images with a single disk");
    }
    TemporaryImage image = createTemporary(name, base, null, size);
    try {
      beginEdit(image.name());
      return image;
    } catch (IOException | RuntimeException e) {
      image.close();
      throw e;
    }
  }

  /**
   * Declares that this instance lets no guest write to a live image. A commit then keeps the trust
   * of its base and of the {@code merged} versions, unless anyone else opens it or has written to
   * it.
   */
  public void beginEdit(String name, ImageReference... merged) throws IOException {
    beginEdit(name, VersionTrust.ADMINISTRATOR, merged);
  }

  /** The same for an edit whose commands were chosen by someone with at most this trust. */
  public void beginEdit(String name, VersionTrust commands, ImageReference... merged)
      throws IOException {
    LiveRecord live = records().find(name);
    edited.add(live.id());
    try (SharedDisk disk = (SharedDisk) open(name)) {
      directory.failureMark(live).requireAbsent(name, LiveSeal.of(library));
      EditMark mark = directory.editMark(live);
      VersionTrust trust = mark.read(LiveSeal.of(library));
      if (trust == null) {
        VersionDetails base = disk.disk().hasWrites() ? null : exactBase(records().find(name));
        if (base == null) {
          return;
        }
        trust = base.knownTrust();
      }
      for (ImageReference version : merged) {
        trust = trust.and(library.show(version).knownTrust());
      }
      mark.write(trust.and(commands), LiveSeal.of(library));
    }
  }

  /**
   * Records that an edit has lost changes. The live image cannot be edited or committed until it is
   * opened for something else, such as a guest that repairs it.
   */
  public void failEdit(String name, String reason) throws IOException {
    LiveRecord live = records().find(name);
    directory.failureMark(live).write(reason, LiveSeal.of(library));
  }

  /** Registers an action that flushes cached writes before each commit of an open live image. */
  public void beforeEachCommit(String name, IoAction action) throws IOException {
    OpenImage image = enter(records().find(name));
    image.beforeEachCommit(action);
    image.leave();
  }

  /** Why the caller does not trust the content of a live image, as a clause; null if they do. */
  public @Nullable String distrust(String name) throws IOException {
    LiveRecord live = records().find(name);
    VersionTrust marked = directory.editMark(live).read(LiveSeal.of(library));
    boolean isWrittenByOthers = marked == null && LiveDirectory.hasWrites(directory.of(live));
    VersionDetails base = isWrittenByOthers ? null : exactBase(live);
    if (base == null) {
      return VersionTrust.of(VersionTrust.Source.GUEST).reason();
    }
    VersionTrust trust = marked == null ? base.knownTrust() : base.knownTrust().and(marked);
    return trust.equals(base.knownTrust()) ? base.distrust() : trust.reason();
  }

  /**
   * The version that backs a live image. Null if none does, if an automatic commit differs, or if
   * its name has come to mean other data.
   */
  private @Nullable VersionDetails exactBase(LiveRecord live) throws IOException {
    LiveRecord.Base base = live.base();
    if (base == null || live.hasAutomaticCommit()) {
      return null;
    }
    VersionDetails version =
        library.show(new ImageReference(base.image(), Math.toIntExact(base.version())));
    return version.summary().id().equals(base.id()) ? version : null;
  }

  /** Creates a temporary live image of one disk of a version; null selects its only disk. */
  public TemporaryImage createTemporary(
      String name, ImageReference base, @Nullable Integer disk, @Nullable Long size)
      throws IOException {
    for (LiveRecord live : records().list()) {
      if (live.isHere() && directory.isAbandoned(live)) {
        discardTemporary(live.name());
      }
    }
    String unique = name + "-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
    create(unique, base, disk, size);
    LiveRecord live = records().find(unique);
    SharedDisk shared = (SharedDisk) open(unique);
    shared.disk().skipSyncs();
    shared.setTemporary(true);
    TemporaryImage image = new TemporaryImage(this, directory, live, shared);
    directory.markTemporary(live);
    temporary.add(unique);
    return image;
  }

  /** Once a temporary live image is closed, any process may be discarding it. */
  void discardTemporary(String name) throws IOException {
    temporary.remove(name);
    try {
      discard(name);
    } catch (LiveInUseException e) {
      // Another process is discarding it, or a later one will.
    } catch (IOException e) {
      if (records().list().stream().anyMatch(live -> live.name().equals(name))) {
        throw e;
      }
    }
  }

  /**
   * Opens a shared handle; the disk is closed with the last handle.
   *
   * @throws LibraryException if it does not exist, another process or host has it, or a client may
   *     reconnect to it
   */
  public WritableDisk open(String name) throws IOException {
    return open(name, live -> new AbsentUsers(library).requireNone(live, "shut down its VM first"));
  }

  /** Like {@link #open}, for an NBD server, to which the live image's clients may be returning. */
  public WritableDisk openForServer(String name) throws IOException {
    return open(name, live -> WriterHost.requireNone(library, live));
  }

  /**
   * Opens exactly this live image, and leaves it to the caller to respect its {@link WriterHost}.
   */
  public WritableDisk openForNode(LiveRecord wanted) throws IOException {
    return open(
        wanted.name(),
        live -> {
          if (live.id() != wanted.id()) {
            throw new LibraryException(
                "the live image '" + live.name() + "' was recreated; try again");
          }
        });
  }

  /** Runs the check while the live image is locked. */
  private WritableDisk open(String name, IoConsumer<LiveRecord> check) throws IOException {
    // A cluster may take hours to deliver the base, during which other images must still open.
    LiveRecord found = records().find(name);
    try (ByteSource _ =
        found.home() != null ? OpenImage.base(library, OtherHosts.toOpen(records(), name)) : null) {
      LiveLock.awaitCommit(directory.of(found));
      return openLocked(name, check);
    }
  }

  private synchronized WritableDisk openLocked(String name, IoConsumer<LiveRecord> check)
      throws IOException {
    if (presence == null) {
      presence = reporter.attend();
      journalWatch.start();
    }
    LiveRecord live = OtherHosts.toOpen(records(), name);
    OpenImage image = enter(live);
    try {
      check.accept(live);
      if (!edited.contains(live.id())) {
        directory.editMark(live).delete();
        directory.failureMark(live).delete();
      }
    } catch (IOException | RuntimeException e) {
      image.leave();
      throw e;
    }
    image.announce();
    used.add(name);
    SharedDisk disk = new SharedDisk(image, allowance);
    opened.add(image.live().id());
    return disk;
  }

  /** The ids of the images that have been opened since the last call. Does not block. */
  List<Long> takeOpened() {
    List<Long> ids = List.copyOf(opened);
    ids.forEach(opened::remove);
    return ids;
  }

  /** The images that have a handle from {@link #open}. Does not block. */
  List<OpenImage> inUse() {
    return open.values().stream().filter(OpenImage::hasHandles).toList();
  }

  /** Registers the caller as a user. */
  OpenImage enter(LiveRecord live) throws IOException {
    LiveLock.awaitCommit(directory.of(live));
    return enterLocked(live);
  }

  private synchronized OpenImage enterLocked(LiveRecord live) throws IOException {
    open.values().removeIf(OpenImage::isClosed);
    OpenImage image = open.get(live.id());
    if (image == null || !image.enter()) {
      StoreKeys keys = records().storeKeys();
      image = OpenImage.open(library, directory, groups, journalWatch.journals(), live);
      open.put(live.id(), image);
      if (keys instanceof KeyRing ring) {
        follower.start(ring);
      }
    }
    return image;
  }

  public @Nullable CheckInResult commit(
      String name, @Nullable String image, @Nullable String message, Progress progress)
      throws IOException {
    return commit(name, new CommitRequest(image, message, null, false), progress);
  }

  @Override
  public @Nullable CheckInResult commit(String name, CommitRequest request, Progress progress)
      throws IOException {
    return commit(name, request, progress, () -> {});
  }

  /** Closes {@code pause} as soon as new writes can no longer become part of the version. */
  public @Nullable CheckInResult commit(
      String name, CommitRequest request, Progress progress, Closeable pause) throws IOException {
    OrphanedOverlay orphan = orphans.find(name);
    if (orphan != null) {
      pause.close();
      return orphans.commit(orphan, request, progress);
    }
    try (SealedImage sealed = seal(name);
        Closeable _ = records().cacheUploads()) {
      pause.close();
      return Commit.run(library, sealed, request, progress);
    }
  }

  /**
   * Stores all that was written to the live images before this call, as of one instant, and makes
   * it their base. No version is added. The other disks of their VMs are included. In a cluster,
   * this takes effect for all of them or none.
   *
   * @throws LibraryException if another process or host has one of them
   */
  public void commitPrivately(List<String> names) throws IOException {
    List<LiveRecord> all = new ArrayList<>();
    for (String name : names) {
      all.add(OtherHosts.toOpen(records(), name));
    }
    newPrivateCommit().run(all);
  }

  PrivateCommit newPrivateCommit() {
    return new PrivateCommit(library, groups, this::enter);
  }

  private SealedImage seal(String name) throws IOException {
    LiveRecord live = OtherHosts.toCommit(records(), directory, name);
    DiskGroups.Snapshot snapshot = groups.prepareCommit(live);
    OpenImage image;
    try {
      image = enter(live);
    } catch (LiveInUseException e) {
      return RemoteCommit.begin(library, directory, live.name(), e.owner());
    }
    try {
      if (image.isShared()) {
        image.announce();
        return image.seal(snapshot); // the commit counts as a user
      }
      try (SealedImage sealed = image.seal(snapshot)) {
        // Opened under the lock, because a node may commit and delete the layers afterwards.
        return OfflineCommit.of(
            library, directory, sealed.live(), sealed.disk().nextLayer(), this::rebase);
      }
    } finally {
      image.leave();
    }
  }

  /** Rebases through whichever process now has the live image open. */
  private void rebase(LiveRecord live, ImageReference version, int nextLayer) throws IOException {
    OpenImage image;
    try {
      image = enter(live);
    } catch (LiveInUseException e) {
      RemoteCommit.rebase(e.owner(), live.name(), version, nextLayer);
      return;
    }
    try {
      image.rebase(version, nextLayer);
    } finally {
      image.leave();
    }
  }

  /** Makes {@link #close} commit each live image opened here and report the new versions. */
  public synchronized void commitOnClose(Consumer<CheckInResult> commitListener) {
    this.commitListener = commitListener;
  }

  @Override
  public void discard(DiscardRequest request) throws IOException {
    discard(request.name(), null, request.force());
  }

  /** Forces a discard if the live image still has the {@linkplain LiveState#mark mark} seen. */
  public void discard(String name, String seen) throws IOException {
    discard(name, seen, true);
  }

  private void discard(String name, @Nullable String seen, boolean isForced) throws IOException {
    OrphanedOverlay orphan = seen == null ? orphans.find(name) : null;
    if (orphan != null) {
      orphans.discard(orphan);
      return;
    }
    LiveRecord live = OtherHosts.toDiscard(records(), name);
    if (live.isHere()) {
      discardHere(live, seen, isForced && seen == null);
      return;
    }
    LiveState now = states.of(live);
    if (seen != null) {
      now.require(seen);
    }
    if (!isForced) {
      OtherHosts.requireUnused(records(), now);
    }
    if (now.isKeptByDiscard()) {
      if (records().groupOf(live).size() > 1) {
        records().group(List.of(live)); // the other disks of its VM stay where they are
      }
      // A takeover renames it with a record that all releases read, so that their gc keeps its
      // base.
      long id = add(overlay -> records().takeOver(live, overlay));
      discardHere(
          new LiveRecord(id, name, live.owner(), live.virtualBytes(), live.base(), 0, null),
          null,
          true);
    } else {
      records().discard(live);
      reporter.forget(live.id());
    }
  }

  private void discardHere(LiveRecord live, @Nullable String seen, boolean ignoresClients)
      throws IOException {
    try (LiveLock _ =
        directory.exists(live) ? LiveLock.take(directory.of(live), live.name()) : null) {
      if (seen != null) {
        states.of(live).require(seen); // under the lock: no VM writes from here on
      }
      if (!ignoresClients) {
        new AbsentUsers(library).requireNone(live, "shut down its VM first, or use --force");
      }
      records().discard(live);
      directory.delete(directory.of(live));
    }
    reporter.forget(live.id());
    directory.deleteDiscarded(records()); // on NFS, the open lock file has kept its directory
  }

  /**
   * Commits if {@link #commitOnClose} was called, and closes all disks but not the library.
   *
   * @throws IOException if a commit failed; the others were tried, and no data is lost
   */
  @Override
  public synchronized void close() throws IOException {
    journalWatch.close();
    IOException problem = null;
    Consumer<CheckInResult> listener = commitListener;
    if (listener != null) {
      for (String name : used) {
        try {
          CheckInResult result = commit(name, null, null, Progress.none());
          if (result != null) {
            listener.accept(result);
          }
        } catch (IOException e) {
          problem = new IOException("'" + name + "' was not committed: " + e.getMessage(), e);
        }
      }
    }
    for (OpenImage image : open.values()) {
      try {
        image.end();
      } catch (IOException e) {
        problem = e;
      }
    }
    open.clear();
    Closeable lease = presence;
    if (lease != null) {
      presence = null;
      lease.close();
    }
    if (problem != null) {
      throw problem;
    }
  }
}
