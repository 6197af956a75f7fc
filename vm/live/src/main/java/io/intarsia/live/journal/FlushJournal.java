package io.intarsia.live.journal;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.Ranges;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.bytes.work.RetryPolicy;
import io.intarsia.bytes.work.Retrying;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.live.FencedException;
import io.intarsia.library.live.LiveJournals;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.client.Requester;
import io.intarsia.live.overlay.LayeredDisk;
import io.intarsia.store.crypt.StoreKeys;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.session.Journals.Position;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The journal of an open live image. A write only marks its blocks. A thread of its own reads them
 * back and appends them, while a flush syncs the overlay and then waits for that thread. So no data
 * piles up in memory, and concurrent flushes share an append. Thread-safe.
 */
public final class FlushJournal {
  /** From this many bytes on, writes are sent ahead of a flush. */
  private static final long AHEAD_BYTES = 4 << 20;

  /** Beyond this, writes slow to the pace of the journal, so that a flush stays short. */
  private static final long MAX_UNSENT_BYTES = 256 << 20;

  /** What a zeroed range counts as. */
  private static final int ZERO_BYTES = 256;

  private static final Duration POLL = Duration.ofMillis(500);

  /** How long writes, commits and closing wait for a journal that does not advance. */
  private static final Duration PATIENCE = Duration.ofSeconds(3);

  /** The same for a flush in a process that serves no VM. */
  private static final Duration COMMAND_PATIENCE = Duration.ofSeconds(60);

  private final DiskServers servers;
  private final LayeredDisk disk;
  private final JournalWriter writer;
  private final Set<FlushJournal> all;

  /** The writes that may be in the overlay, but are not marked yet. */
  private final AtomicInteger writing = new AtomicInteger();

  private final AtomicLong longestWaitNanos = new AtomicLong();
  private volatile long progressNanos = System.nanoTime();
  private volatile @Nullable IOException problem;
  private volatile State state = State.ON;

  /** The mark whose pass confirms this journal in the latest timeline; 0 once it has. */
  private volatile long confirming;

  // The monitor guards the rest. The counters number the marks: sent <= taken <= marked.
  private DirtyRanges dirty;
  private long unsentBytes;
  private long marked;
  private long requested;
  private long taken;
  private long sent;
  private boolean isUsed;
  private @Nullable Thread sender;

  private enum State {
    ON,
    /** A listed node would not replay it, so flushes are local. */
    PENDING,
    /** The live image is temporary. */
    OFF,
    FENCED,
    CLOSED
  }

  /**
   * @param position where the journal had all that the overlay has; null if that is unknown
   * @param all the open journals of this process, a concurrent set that this one joins
   */
  public FlushJournal(
      LiveJournals journals,
      LiveRecord live,
      LayeredDisk disk,
      StoreKeys keys,
      @Nullable Position position,
      Set<FlushJournal> all,
      DiskServers servers)
      throws IOException {
    this.all = all;
    this.servers = servers;
    this.disk = disk;
    this.writer = new JournalWriter(journals, live, disk, keys, position);
    this.dirty = new DirtyRanges(disk.size());
    // The next flush also covers the writes of a process that has died.
    this.marked = position == null && disk.hasWrites() ? 1 : 0;
    all.add(this);
  }

  /** Turns it off for as long as the live image is temporary. */
  public synchronized void setTemporary(boolean isTemporary) {
    if (state == (isTemporary ? State.ON : State.OFF)) {
      state = isTemporary ? State.OFF : State.ON;
    }
  }

  /** Runs a write or a zeroing of the disk, and marks its range even if it fails. */
  public void change(long offset, long length, boolean isZero, IoAction change) throws IOException {
    Ranges.check(disk, offset, length);
    writing.incrementAndGet();
    try {
      change.run();
    } finally {
      if (length > 0) {
        mark(offset, length, isZero ? ZERO_BYTES : length);
      }
      writing.decrementAndGet();
    }
  }

  private synchronized void mark(long offset, long length, long bytes) {
    dirty.add(offset, length);
    marked++;
    isUsed = true;
    unsentBytes += bytes;
    if (unsentBytes >= AHEAD_BYTES && state == State.ON) {
      request();
      Waits.untilInterrupted(() -> {
        while (unsentBytes > MAX_UNSENT_BYTES && state == State.ON && !isStalled(PATIENCE)) {
          wait(POLL.toMillis());
        }
      });
    }
  }

  /** Has all current marks sent. */
  private synchronized void request() {
    if (requested < marked) {
      if (sent == requested) {
        progressNanos = System.nanoTime();
      }
      requested = marked;
      if (sender == null) {
        sender = Thread.ofPlatform().daemon().name("journal").start(this::run);
      }
      notifyAll();
    }
  }

  /**
   * Returns when all earlier writes are in the overlay and in the journal.
   *
   * @throws FencedException if another host has taken the live image over
   */
  public void flush() throws IOException {
    long startNanos = System.nanoTime();
    long target;
    synchronized (this) {
      target = marked;
      if (state == State.ON) {
        request();
      }
    }
    disk.flush();
    boolean wasServing = servers.areRunning();
    try {
      while (!await(target) || !all.stream().allMatch(FlushJournal::awaitConfirmation)) {
        Duration waited = noteWait(startNanos);
        Requester.requireConnected();
        if (wasServing
            ? !servers.areRunning() || waited.compareTo(Retrying.VM_TIMEOUT) > 0
            : isStalled(COMMAND_PATIENCE)) {
          throw new ClusterException("the writes are only on this host: " + problem(), problem);
        }
      }
    } finally {
      noteWait(startNanos);
    }
  }

  private Duration noteWait(long startNanos) {
    long nanos = System.nanoTime() - startNanos;
    longestWaitNanos.accumulateAndGet(nanos, Math::max);
    return Duration.ofNanos(nanos);
  }

  /** Waits for a short time; returns whether a flush of the marks up to the target is done. */
  private synchronized boolean await(long target) throws IOException {
    long deadline = System.nanoTime() + POLL.toNanos();
    while (state == State.ON && sent < target) {
      if (deadline - System.nanoTime() <= 0) {
        return false;
      }
      if (requested < target) {
        request(); // it has just been turned on
      }
      Waits.await(
          "the journal", () -> TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime()));
    }
    if (state == State.FENCED) {
      throw new LibraryException(problem(), problem);
    }
    if (state == State.CLOSED && sent < target) {
      throw new ClosedChannelException();
    }
    return true;
  }

  /**
   * In a new timeline, the database may have lost entries of the VM's other disks too. No flush
   * returns until they are back, or a takeover would combine disks of different times.
   */
  private synchronized void confirmIn(long timeline, boolean hasChanged) {
    boolean isBehind = writer.timeline() == 0 ? hasChanged : writer.timeline() < timeline;
    if (state == State.ON && writer.position() != null && isBehind) {
      confirming = ++marked;
      request();
    }
  }

  /** Waits for a short time. A disk with a fault of its own does not hold up the others. */
  private boolean awaitConfirmation() {
    if (confirming == 0) {
      return true;
    }
    synchronized (this) {
      if (!isConfirmed()) {
        Waits.untilInterrupted(() -> TimeUnit.NANOSECONDS.timedWait(this, POLL.toNanos()));
      }
      return isConfirmed();
    }
  }

  private boolean isConfirmed() {
    return confirming == 0
        || state != State.ON
        || (problem != null && !(problem instanceof ClusterException));
  }

  private void run() {
    Waits.untilInterrupted(() -> {
      while (awaitRequest()) {
        try {
          send();
        } catch (IOException e) {
          end(e instanceof FencedException ? State.FENCED : State.CLOSED);
        }
      }
    });
  }

  private synchronized boolean awaitRequest() throws InterruptedException {
    while (requested <= taken && !hasEnded()) {
      wait();
    }
    return !hasEnded();
  }

  private boolean hasEnded() {
    return state == State.FENCED || state == State.CLOSED;
  }

  private synchronized void end(State last) {
    if (state != State.CLOSED) {
      state = last;
    }
    notifyAll();
  }

  private void send() throws IOException {
    boolean mayWrite = persist(writer::mayWrite);
    synchronized (this) {
      taken = marked;
      if (state == State.ON || state == State.PENDING) {
        state = mayWrite ? State.ON : State.PENDING;
      }
      if (state != State.ON || unsentBytes > MAX_UNSENT_BYTES) {
        notifyAll();
      }
      if (state != State.ON) {
        return;
      }
      writer.begin(dirty);
      dirty = new DirtyRanges(disk.size());
      unsentBytes = 0;
    }
    long timeline = writer.timeline();
    while (!persist(writer::step)) {
      progressNanos = System.nanoTime();
    }
    if (writer.timeline() != timeline) {
      all.forEach(other -> other.confirmIn(writer.timeline(), timeline != 0));
    }
    synchronized (this) {
      progressNanos = System.nanoTime();
      sent = taken;
      if (confirming <= sent) {
        confirming = 0;
      }
      notifyAll();
    }
  }

  /** Repeats a request until it succeeds, or the journal is fenced or closed. */
  private boolean persist(IoSupplier<Boolean> request) throws IOException {
    RetryPolicy policy =
        (failure, earlier) -> {
          problem = failure;
          DebugLog.retry("cannot write to a journal", failure);
          if (failure instanceof FencedException) {
            throw failure;
          }
          Waits.await("the journal", () -> Thread.sleep(earlier == 0 ? Duration.ZERO : POLL));
          if (hasEnded()) {
            throw failure;
          }
        };
    return policy.run(_ -> {
      try {
        if (hasEnded()) {
          throw new ClosedChannelException();
        }
        boolean result = request.get();
        problem = null;
        return result;
      } catch (RuntimeException | OutOfMemoryError e) {
        throw new IOException(e.toString(), e); // without this thread, flushes would wait forever
      }
    });
  }

  /** Why it does not advance. */
  public String problem() {
    IOException last = problem;
    return last == null
        ? "the database or the bucket is not responding"
        : String.valueOf(last.getMessage());
  }

  /** Whether it has had work for this long, without any progress. */
  public synchronized boolean isStalled(Duration time) {
    return state == State.ON
        && sent < requested
        && System.nanoTime() - progressNanos > time.toNanos();
  }

  /** Whether the database should have it, or will once all nodes support that. */
  public boolean isWanted() {
    return state == State.ON || state == State.PENDING;
  }

  /** Where the next entry goes; null unless the journal is believed to be complete. */
  public @Nullable Position position() {
    return writer.position();
  }

  /** Appends an entry soon. If the database has lost any, the whole overlay is journaled again. */
  public synchronized void refresh() {
    if (isWanted() && (state == State.PENDING || sent == requested)) {
      marked++;
      request();
    }
  }

  /** The longest wait of a flush since the last call, including those that still wait. */
  public Duration takeLongestWait() {
    return Duration.ofNanos(longestWaitNanos.getAndSet(0));
  }

  /** The size of the entries that a base with the layers below this one lacks. */
  public long bytes(int firstLayer) {
    return writer.bytes(firstLayer);
  }

  /** Deletes the entries that a commit has made obsolete. Waits only briefly for that. */
  public void trim(int firstLayer) {
    if (state != State.OFF) {
      Thread trimming = writer.trimInBackground(firstLayer);
      Waits.untilInterrupted(() -> trimming.join(PATIENCE));
    }
  }

  /** Sends the writes that no flush has covered, unless that takes long. */
  public synchronized void drain() {
    if (isUsed && state == State.ON) {
      request();
      long deadline = System.nanoTime() + PATIENCE.toNanos();
      Waits.untilInterrupted(() -> {
        while (sent < requested
            && state == State.ON
            && !isStalled(PATIENCE)
            && deadline - System.nanoTime() > 0) {
          wait(POLL.toMillis());
        }
      });
    }
  }

  /** Call after closing the disk. Returns the position if the journal has all writes. */
  public synchronized @Nullable Position close() {
    boolean hasAll = state == State.ON && writing.get() == 0 && sent == marked;
    end(State.CLOSED);
    all.remove(this);
    return hasAll ? writer.position() : null;
  }
}
