package io.intarsia.live;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.live.LiveJournals;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.live.client.Requester;
import io.intarsia.live.journal.FlushJournal;
import io.intarsia.store.session.Journals.Head;
import io.intarsia.store.session.Journals.Position;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Looks after the journals of one process. It commits live images whose journals have grown,
 * restores journals that the database has lost, and reports the waits of flushes. Thread-safe.
 */
public final class JournalWatch {
  /** This bounds the database's size and the time of a takeover. */
  private static final long COMMIT_BYTES = 256 << 20;

  private static final Duration POLL = Duration.ofSeconds(1);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(8);

  /** How long a journal may be stalled before that is logged. */
  private static final Duration QUIET = Duration.ofSeconds(15);

  private final LibraryServices library;
  private final LiveImages images;
  private final LiveDirectory directory;
  private final Collection<OpenImage> open;
  private final Set<FlushJournal> openJournals = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isStarted = new AtomicBoolean();
  private final CountDownLatch closing = new CountDownLatch(1);

  /** The longest waits that are yet to be reported, by id. */
  private final Map<Long, Duration> waits = new ConcurrentHashMap<>();

  /** The closed overlays that need no journal. */
  private final Set<Long> exempt = new HashSet<>();

  private final Set<Long> warned = new HashSet<>();
  private volatile @Nullable Consumer<String> serverWarnings;

  /**
   * @param open a concurrent view, which may include closed ones
   */
  JournalWatch(LibraryServices library, LiveImages images, Collection<OpenImage> open) {
    this.library = library;
    this.images = images;
    this.directory = new LiveDirectory(library.directory());
    this.open = open;
  }

  /** For a server: also covers this host's closed live images, until {@code images} is closed. */
  public static void serve(LiveImages images, Consumer<String> warnings) {
    images.journalWatch().serverWarnings = warnings;
    images.journalWatch().start();
  }

  Set<FlushJournal> journals() {
    return openJournals;
  }

  void start() {
    LiveJournals journals = library.liveRecords().journals();
    if (journals != null && !isStarted.getAndSet(true)) {
      CommitJobs jobs = new CommitJobs(library, images, this::warn);
      // The checks wait for the database, so they have a thread of their own.
      repeat("journal-commits", POLL, () -> poll(jobs), jobs::close);
      repeat("journal-checks", CHECK_INTERVAL, () -> check(journals), () -> {});
    }
  }

  void close() {
    closing.countDown();
  }

  private void warn(String text) {
    Consumer<String> warnings = serverWarnings;
    if (warnings != null) {
      warnings.accept(text);
    }
  }

  private void repeat(String name, Duration interval, IoAction task, Runnable atEnd) {
    Waits.Wait loop =
        () -> {
          while (!closing.await(interval.toMillis(), TimeUnit.MILLISECONDS)) {
            attempt(task);
          }
          atEnd.run();
        };
    Thread.ofPlatform().daemon().name(name).start(() -> Waits.untilInterrupted(loop));
  }

  private static void attempt(IoAction task) {
    try {
      task.run();
    } catch (IOException | RuntimeException e) {
      DebugLog.ignored("cannot look after the journals", e);
    }
  }

  private void poll(CommitJobs jobs) {
    jobs.retryDue(System.nanoTime());
    for (OpenImage image : open) {
      FlushJournal journal = image.journal();
      LiveRecord live = image.live();
      if (journal == null || image.isClosed()) {
        continue;
      }
      if (journal.bytes(live.firstLayer()) >= COMMIT_BYTES && !image.isCommitting()) {
        jobs.tryStart(Set.of(live.id()), true);
      }
      Duration wait = journal.takeLongestWait();
      if (wait.toSeconds() > 0) {
        waits.merge(live.id(), wait, (a, b) -> a.compareTo(b) > 0 ? a : b);
      }
      if (!journal.isStalled(QUIET)) {
        warned.remove(live.id());
      } else if (warned.add(live.id())) {
        warn(
            "the flushes of '%s' must wait for its journal: %s"
                .formatted(live.name(), journal.problem()));
      }
    }
  }

  /** Sends no request unless a live image has uncommitted writes. */
  private void check(LiveJournals journals) throws IOException {
    for (Map.Entry<Long, Duration> wait : Map.copyOf(waits).entrySet()) {
      journals.stored().reportWait(wait.getKey(), wait.getValue());
      waits.remove(wait.getKey(), wait.getValue());
    }
    // The positions are read first, since the heads advance meanwhile.
    Map<Long, @Nullable Position> positions = new HashMap<>();
    Map<Long, FlushJournal> inUse = new HashMap<>();
    for (OpenImage image : images.inUse()) {
      FlushJournal journal = image.journal();
      if (journal != null
          && journal.isWanted()
          && LiveDirectory.hasWrites(directory.of(image.live()))) {
        inUse.put(image.live().id(), journal);
        positions.put(image.live().id(), journal.position());
      }
    }
    for (long id : serverWarnings == null ? List.<Long>of() : directory.ids()) {
      if (!exempt.contains(id)
          && !LiveLock.isTaken(directory.of(id))
          && LiveDirectory.hasWrites(directory.of(id))) {
        positions.put(id, new JournalMark(directory, id).read());
      }
    }
    for (Head head : journals.stored().heads(List.copyOf(positions.keySet()))) {
      Position position = positions.get(head.live());
      if (head.isFenced() || (position != null && head.hasReached(position))) {
        positions.remove(head.live());
      }
    }
    inUse.keySet().retainAll(positions.keySet());
    inUse.values().forEach(FlushJournal::refresh);
    positions.keySet().removeAll(inUse.keySet());
    if (!positions.isEmpty() && journals.areSupported()) {
      positions.keySet().forEach(id -> attempt(() -> refreshClosed(id)));
    }
  }

  private void refreshClosed(long id) throws IOException {
    LiveRecord live =
        library.liveRecords().list().stream()
            .filter(each -> each.id() == id)
            .findAny()
            .orElse(null);
    if (live == null || !live.isHere() || directory.isTemporary(live) || closing.getCount() == 0) {
      return;
    }
    if (live.home() == null || live.home().isLocal() || live.formerName() != null) {
      exempt.add(id);
      return;
    }
    OpenImage image = images.enter(live);
    try (Closeable _ = image.asAutomaticCommit()) {
      FlushJournal journal = Objects.requireNonNull(image.journal());
      journal.refresh();
      Requester.run(() -> journal.isStalled(QUIET), journal::flush);
    }
  }
}
