package io.intarsia.cluster.recovery;

import io.intarsia.bytes.work.Waits;
import io.intarsia.cluster.database.Changes;
import io.intarsia.cluster.database.LogRows;
import io.intarsia.cluster.database.LogRows.Head;
import io.intarsia.cluster.database.LogRows.Staged;
import io.intarsia.cluster.database.Task;
import io.intarsia.cluster.database.Values;
import io.intarsia.cluster.object.Bucket;
import io.intarsia.store.FileTrait;
import io.intarsia.store.StoreFile;
import io.intarsia.store.error.ClusterException;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Copies the database's changes to the bucket. No step holds a lock while it waits for the bucket,
 * and any host can repeat it. Specified in docs/internals/formats/recovery-log.md. Thread-safe.
 */
public final class RecoveryLog {
  /** How long work that needs only the database waits for the bucket. */
  private static final Duration PATIENCE = Duration.ofSeconds(8);

  /** The keys that can change while the bucket is down, so that operators can still log in. */
  static final List<String> BEST_EFFORT_KEYS =
      Stream.of(StoreFile.values())
          .filter(kind -> kind.is(FileTrait.LOGGED_IF_POSSIBLE))
          .flatMap(kind -> kind.names().stream())
          .toList();

  private final LogRows rows;
  private final Values values;
  private final DatabaseCheck check;
  private final Bucket bucket;
  private final Path temporary;
  private final LogCompaction compaction = new LogCompaction(this::compact);
  private volatile @Nullable Thread stalled;

  public RecoveryLog(
      LogRows rows, Values values, DatabaseCheck check, Bucket bucket, Path temporary) {
    this.rows = rows;
    this.values = values;
    this.check = check;
    this.bucket = bucket;
    this.temporary = temporary;
  }

  /** Replaces a value. When this returns true, the change survives the loss of the database. */
  public boolean replace(long session, String key, long before, byte @Nullable [] bytes)
      throws IOException {
    if (LogRows.isDeferred(key) || BEST_EFFORT_KEYS.contains(key)) {
      boolean isReplaced = values.replace(session, key, before, bytes).isPresent();
      if (BEST_EFFORT_KEYS.contains(key)) {
        tryCatchUp();
      }
      return isReplaced;
    }
    check.requireCurrent(rows.head(), true); // first, so that an outage usually changes nothing
    Values.Written written = values.replace(session, key, before, bytes).orElse(null);
    if (written != null) {
      upload(key, written);
    }
    return written != null;
  }

  /** Creates values with one transaction and one entry, unless one of them exists. */
  public boolean createAll(long session, SequencedMap<String, byte[]> created) throws IOException {
    check.requireCurrent(rows.head(), true);
    Values.Written written = values.createAll(session, created).orElse(null);
    if (written != null) {
      upload(created.lastEntry().getKey(), written);
    }
    return written != null;
  }

  private void upload(String key, Values.Written written) throws IOException {
    long timeline;
    try {
      timeline = complete();
    } catch (ClusterException e) {
      throw new ClusterException(
          "the change was made in the database, but may not be in the bucket yet: "
              + e.getMessage(),
          e);
    }
    if (timeline != written.timeline() && !Objects.equals(values.stamp(key), written.stamp())) {
      throw replaced();
    }
  }

  private static ClusterException replaced() {
    return new ClusterException("the database was replaced during this operation; try again");
  }

  /**
   * Uploads what killed writers and older releases have left, and optionally old deferred changes.
   */
  public void catchUp(boolean includesOld) throws IOException {
    if (rows.isDue(includesOld)) {
      check.requireCurrent(rows.head(), true);
      complete();
    }
  }

  /**
   * Catches up if that is possible soon. Readers must work even if they cannot write to the bucket.
   */
  public void tryCatchUp() {
    Thread earlier = stalled;
    if (earlier == null || !earlier.isAlive()) {
      Thread attempt =
          Thread.ofVirtual().name("recovery-log").start(() -> Task.attempt(() -> catchUp(false)));
      Waits.untilInterrupted(() -> attempt.join(PATIENCE));
      if (attempt.isAlive()) {
        stalled = attempt;
      }
    }
  }

  /** The store's ID; empty until its header is written. */
  public String store() throws IOException {
    return rows.head().store();
  }

  /** The current timeline; fails unless the database is in service. */
  public long timeline() throws IOException {
    return rows.head().timeline();
  }

  /**
   * Makes all that was read in a timeline permanent: no recovery can return to an earlier state.
   * This must precede the deletion of objects.
   */
  void makePermanent(long timeline) throws IOException {
    check.requireCurrent(rows.head(), false);
    rows.forceEntry();
    if (complete() != timeline) {
      throw replaced();
    }
  }

  /** Uploads all changes, and a snapshot if one is needed. Returns their timeline. */
  private long complete() throws IOException {
    Head head = send();
    while (!head.store().isEmpty() && (head.snapshot().isEmpty() || !head.keyChange().isEmpty())) {
      if (head.snapshot().isEmpty()) {
        check.requireOwnBucket(head.store(), false);
      }
      writeSnapshot();
      head = send();
    }
    return head.timeline();
  }

  /** Uploads all that was committed before this call, if the log has begun. */
  private Head send() throws IOException {
    Head before = rows.head();
    while (true) {
      // An entry that was already staged may lack our changes, but the one after it has them.
      for (int round = 0; round < 2; round++) {
        Staged entry = rows.stage(RecoveryLog::encode).orElse(null);
        if (entry != null) {
          bucket.put(
              new LogFolder(bucket, entry.head().store()).object(entry.name()), entry.bytes());
          rows.markSent(entry.name());
          if (entry.isNew()) {
            compaction.startIfDue(entry.head().snapshot(), entry.name());
          }
        }
        if (entry == null || entry.isNew()) {
          break;
        }
      }
      Head after = rows.head();
      if (after.timeline() == before.timeline() && after.snapshot().equals(before.snapshot())) {
        return after;
      }
      before = after;
    }
  }

  private static Staged encode(Head head, List<Changes.Entry> changes) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (var out =
        new LogFile.Writer(bytes, new LogFile.Header(head.store(), head.sent(), head.snapshot()))) {
      for (Changes.Entry change : changes) {
        out.write(change);
      }
    }
    String name = LogNames.entry(head.timeline(), LogNames.number(head.sent()) + 1);
    return new Staged(head, name, bytes.toByteArray(), true);
  }

  /** Replaces the whole log with a snapshot. */
  public void compact() throws IOException {
    check.requireCurrent(rows.head(), false);
    complete();
    writeSnapshot();
  }

  /** Gives a compaction in the background some time to finish. */
  public void awaitCompaction() {
    compaction.await();
  }

  /** Whether the bucket has the snapshot and every entry after it. */
  public boolean isComplete() throws IOException {
    Head head = rows.head();
    Set<String> names = new LogFolder(bucket, head.store()).list(head.snapshot()).keySet();
    Set<Long> numbers =
        names.stream().filter(LogNames::isEntry).map(LogNames::number).collect(Collectors.toSet());
    boolean hasAll =
        names.contains(head.snapshot())
            && LongStream.rangeClosed(
                    LogNames.number(head.snapshot()) + 1, LogNames.number(head.sent()))
                .allMatch(numbers::contains);
    return hasAll || !rows.head().snapshot().equals(head.snapshot());
  }

  void writeSnapshot() throws IOException {
    try (ScratchDirectory directory = ScratchDirectory.create(temporary)) {
      Path file = directory.file("snapshot");
      Head taken = rows.head(); // later entries are replayed over the snapshot
      try (SnapshotFile out = new SnapshotFile(file, taken.store())) {
        rows.readAll(out);
      }
      String name = LogNames.newSnapshot(taken.staged());
      bucket.put(new LogFolder(bucket, taken.store()).object(name), file);
      rows.adopt(name, taken.timeline());
    }
    Head head = send(); // an entry in the bucket now names this head's snapshot
    new LogFolder(bucket, head.store()).deleteBefore(head.snapshot());
    rows.markPruned(head.snapshot());
  }

  /** Starts again if a failover restarts the query. */
  private static final class SnapshotFile implements Changes.Sink, Closeable {
    private final Path file;
    private final LogFile.Header header;
    private LogFile.@Nullable Writer out;

    SnapshotFile(Path file, String store) {
      this.file = file;
      this.header = new LogFile.Header(store, "", "");
    }

    @Override
    public void begin() throws IOException {
      close();
      out = new LogFile.Writer(Files.newOutputStream(file), header);
    }

    @Override
    public void accept(Changes.Entry row) throws IOException {
      Objects.requireNonNull(out).write(row);
    }

    @Override
    public void close() throws IOException {
      if (out != null) {
        out.close();
      }
    }
  }
}
