package io.intarsia.live;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.MemorySource;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.LiveJournals;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.live.LiveRecords;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.OpenDisk;
import io.intarsia.live.journal.FlushJournal;
import io.intarsia.live.overlay.LayerKeys;
import io.intarsia.live.overlay.LayerStack;
import io.intarsia.live.overlay.LayeredDisk;
import io.intarsia.live.overlay.OverlayFiles;
import io.intarsia.store.session.Journals;
import io.intarsia.store.session.StoreHost;
import java.io.Closeable;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A live image that this process has open, and the users that share it. Thread-safe. */
final class OpenImage {
  private final LibraryServices library;
  private final LiveLock lock;
  private final Closeable use;
  private final KeyLease lease;
  private final LayeredDisk disk;
  private final @Nullable FlushJournal journal;
  private final CommitSocket socket;
  private final Semaphore committing = new Semaphore(1);
  private final AtomicInteger handles = new AtomicInteger();
  private volatile boolean hasOldWrites;
  private volatile LiveRecord live;
  private volatile boolean isClosed;
  private volatile IoAction beforeCommit = () -> {};
  private int users = 1;
  private int automaticCommits;
  private boolean isAnnounced;

  private OpenImage(
      LibraryServices library,
      LiveRecord live,
      LiveLock lock,
      Closeable use,
      LayeredDisk disk,
      @Nullable FlushJournal journal,
      CommitSocket socket) {
    this.journal = journal;
    this.library = library;
    this.live = live;
    this.lock = lock;
    this.use = use;
    this.lease = new KeyLease(library.liveRecords().host(), live.id());
    this.disk = disk;
    this.socket = socket;
  }

  /** Throws {@link LiveInUseException} if another process has it open. */
  static OpenImage open(
      LibraryServices library,
      LiveDirectory directory,
      DiskGroups groups,
      Set<FlushJournal> journals,
      LiveRecord found)
      throws IOException {
    LiveLock lock = LiveLock.take(directory.of(found), found.name());
    try {
      Closeable use = library.liveRecords().use(found);
      try {
        return open(library, directory, groups, journals, found, lock, use);
      } catch (IOException | RuntimeException e) {
        use.close();
        throw e;
      }
    } catch (IOException | RuntimeException e) {
      lock.close();
      throw e;
    }
  }

  private static OpenImage open(
      LibraryServices library,
      LiveDirectory directory,
      DiskGroups groups,
      Set<FlushJournal> journals,
      LiveRecord found,
      LiveLock lock,
      Closeable use)
      throws IOException {
    // it may have been committed, discarded or taken over before we locked it
    LiveRecord live = library.liveRecords().find(found.name());
    if (live.id() != found.id()) {
      throw new LibraryException("the live image '" + live.name() + "' was recreated; try again");
    }
    // If a failed commit's record is lost with the database, its layers are needed again.
    boolean keepsCommitted =
        live.home() != null
            && OverlayFiles.of(directory.layers(live)).firstLayer() < live.firstLayer()
            && !trySync(library.liveRecords());
    LayerKeys keys = keys(library, live);
    Journals.Position journaled =
        live.home() == null ? null : new JournalMark(directory, live.id()).take();
    LayeredDisk disk =
        LayeredDisk.open(
            directory.layers(live),
            live.firstLayer(),
            BaseCopy.open(library, live, BaseCopyFiles.of(directory.of(live))),
            keys,
            keepsCommitted);
    try {
      disk.followRotation();
      boolean hasWrites = disk.hasWrites();
      CommitSocket socket = CommitSocket.open(directory.of(live));
      LiveJournals stored = library.liveRecords().journals();
      FlushJournal journal =
          stored == null || live.home() == null || live.home().isLocal()
              ? null
              : new FlushJournal(
                  stored,
                  live,
                  disk,
                  library.liveRecords().storeKeys(),
                  journaled,
                  journals,
                  library.diskServers());

      OpenImage opened = new OpenImage(library, live, lock, use, disk, journal, socket);
      opened.setTemporary(directory.isTemporary(live));
      opened.hasOldWrites = hasWrites;
      opened.lease.advertise(disk.epoch());
      socket.serve(opened, groups);
      return opened;
    } catch (IOException | RuntimeException e) {
      disk.close();
      throw e;
    }
  }

  /** Does not wait out a known outage, since no other live image can be opened meanwhile. */
  private static boolean trySync(LiveRecords records) throws IOException {
    StoreHost host = records.host();
    return (host == null || host.isConnected()) && records.trySync();
  }

  /** The backing disk of a live image; empty if it has none. */
  static ByteSource base(LibraryServices library, LiveRecord live) throws IOException {
    LiveRecord.Base base = live.base();
    return base == null
        ? new MemorySource(live.name(), new byte[0])
        : library.openDisk(base.id(), base.disk());
  }

  static LayerKeys keys(LibraryServices library, LiveRecord live) throws IOException {
    return new LayerKeys(library.liveRecords().key(live), library.liveRecords().storeKeys());
  }

  /** Puts new writes under the newest data key. */
  void followRotation() throws IOException {
    disk.followRotation();
    lease.advertise(disk.epoch());
  }

  LayeredDisk disk() {
    return disk;
  }

  /** Null unless it has a cluster's durability. */
  @Nullable FlushJournal journal() {
    return journal;
  }

  /** A temporary live image needs no journal. */
  void setTemporary(boolean isTemporary) {
    if (journal != null) {
      journal.setTemporary(isTemporary);
    }
  }

  boolean isCommitting() {
    return committing.availablePermits() == 0;
  }

  /** The record as of the last commit. */
  LiveRecord live() {
    return live;
  }

  /** Counts the users that read and write the disk, as opposed to committing it. */
  synchronized void addHandles(int count) {
    handles.addAndGet(count);
    if (automaticCommits > 0) {
      markCommitting();
    }
  }

  /** Makes a user an automatic commit, for which commands wait. Closing the result releases it. */
  synchronized Closeable asAutomaticCommit() {
    automaticCommits++;
    markCommitting();
    return this::endAutomaticCommit;
  }

  private synchronized void endAutomaticCommit() throws IOException {
    automaticCommits--;
    leave();
    markCommitting();
  }

  private void markCommitting() {
    if (users > 0) {
      lock.setCommitting(automaticCommits > 0 && handles.get() == 0);
    }
  }

  boolean hasHandles() {
    return handles.get() > 0 && !isClosed;
  }

  /** Whether it may still have uncommitted writes from before it was opened. */
  boolean hasOldWrites() {
    return hasOldWrites;
  }

  /** Adds a user; false if the last one has left. */
  synchronized boolean enter() {
    if (users == 0) {
      return false;
    }
    users++;
    return true;
  }

  /** Announces this process as the owner; until then, others wait for the lock. */
  synchronized void announce() {
    if (!isAnnounced) {
      isAnnounced = true;
      lock.announce(Owner.ofProcess(socket.path()));
      report();
    }
  }

  private void report() {
    new OverlayReporter(library).send(live.id());
  }

  synchronized boolean isShared() {
    return users > 1;
  }

  /** Releases one user. The last one flushes and closes the disk. */
  synchronized void leave() throws IOException {
    if (users == 1) {
      end();
    } else if (users > 1) {
      users--;
    }
  }

  /** Flushes and closes the disk, even if it has users. */
  synchronized void end() throws IOException {
    if (users > 0) {
      users = 0;
      try (lock;
          lease;
          use;
          Closeable _ = this::report;
          Closeable _ = this::closeDisk) {
        try {
          lock.withdraw();
        } finally {
          socket.close(); // closed before the disk, so that no new commit starts
        }
      } finally {
        isClosed = true;
      }
    }
  }

  private void closeDisk() throws IOException {
    if (journal == null) {
      disk.close();
      return;
    }
    Journals.Position position;
    try (disk) {
      journal.drain();
    } finally {
      position = journal.close();
    }
    if (position != null) {
      new JournalMark(new LiveDirectory(library.directory()), live.id()).write(position);
    }
  }

  /** Whether {@link #end} has finished. Does not wait for a flush that is in progress. */
  boolean isClosed() {
    return isClosed;
  }

  void beforeEachCommit(IoAction action) {
    beforeCommit = action;
  }

  /** Begins a commit, waiting for any that is in progress. */
  SealedImage seal(DiskGroups.Snapshot snapshot) throws IOException {
    if (!enter()) {
      throw new LibraryException("the live image '" + live.name() + "' was just closed; try again");
    }
    committing.acquireUninterruptibly();
    try {
      beforeCommit.run();
      live = withCurrentName(live);
      return new Sealed(live, snapshot.take(disk, live));
    } catch (IOException | RuntimeException e) {
      committing.release();
      leave();
      throw e;
    }
  }

  /** Waits for the commit in progress, and excludes others until the result is closed. */
  Closeable excludeCommits() {
    committing.acquireUninterruptibly();
    return committing::release;
  }

  /** Follows the record of an automatic commit, which has stored {@code committed}. */
  void rebase(LiveRecord updated, LayerStack committed) throws IOException {
    rebase(updated, OpenDisk.forRunningVm(base(library, updated)), committed);
  }

  private void rebase(LiveRecord updated, ByteSource base, LayerStack committed)
      throws IOException {
    live = updated;
    disk.rebase(base, committed);
    hasOldWrites = hasOldWrites && disk.hasWrites();
    report();
    if (journal != null) {
      journal.trim(updated.firstLayer());
    }
  }

  /** Rebases onto a version of the layers before {@code nextLayer}, unless already done. */
  void rebase(ImageReference version, int nextLayer) throws IOException {
    committing.acquireUninterruptibly();
    try {
      live = withCurrentName(live);
      if (live.firstLayer() <= nextLayer) {
        new Sealed(live, disk.sealed(nextLayer)).rebase(version);
      }
    } finally {
      committing.release();
    }
  }

  /** Refreshes the name, which changes if another host takes the live image over. */
  private LiveRecord withCurrentName(LiveRecord live) throws IOException {
    if (live.home() == null) {
      return live;
    }
    for (LiveRecord now : library.liveRecords().list()) {
      if (now.id() == live.id()) {
        return live.withName(now.name(), now.home());
      }
    }
    throw new LibraryException("the live image '" + live.name() + "' was discarded");
  }

  /** One commit; closed once. */
  private final class Sealed implements SealedImage {
    private final LiveRecord before;
    private final LayerStack stack;

    Sealed(LiveRecord before, LayerStack stack) {
      this.before = before;
      this.stack = stack;
    }

    @Override
    public LiveRecord live() {
      return before;
    }

    @Override
    public LayerStack disk() {
      return stack;
    }

    @Override
    public void rebase(ImageReference version) throws IOException {
      ByteSource base = OpenDisk.forRunningVm(library.openDisk(version, 0));
      LiveRecord updated;
      try {
        updated = library.liveRecords().rebase(before, version, stack.nextLayer());
      } catch (IOException | RuntimeException e) {
        base.close();
        throw e;
      }
      OpenImage.this.rebase(updated, base, stack);
    }

    @Override
    public void close() throws IOException {
      committing.release();
      leave();
    }
  }
}
