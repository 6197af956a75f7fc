package io.intarsia.cluster.recovery;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.cluster.database.Changes;
import io.intarsia.cluster.database.LogRows.Head;
import io.intarsia.cluster.database.Task;
import io.intarsia.cluster.object.Bucket;
import io.intarsia.cluster.recovery.DatabaseCheck.Comparison;
import io.intarsia.cluster.recovery.DatabaseCheck.State;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreExistsException;
import io.intarsia.store.pack.PackLayout;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Makes the database and the bucket agree. It may be killed, or run on several hosts at once. */
public record Recovery(DatabaseCheck check, RecoveryLog log, Bucket bucket, Path temporary) {
  /** Refuses to create a store over another, including one of a release without a recovery log. */
  public void requireNoStore() throws IOException {
    if (!check.timelines().head().store().isEmpty()) {
      throw new StoreExistsException(
          "the database already contains a store: use that store, or specify another database");
    }
    if (!LogFolder.stores(bucket).isEmpty()) {
      throw bucketInUse("run 'intarsia repair'");
    }
    bucket.list(
        PackLayout.PREFIX,
        PackLayout.PREFIX,
        page -> {
          if (!page.isEmpty()) {
            throw bucketInUse("restore a dump");
          }
        });
  }

  private static StoreExistsException bucketInUse(String remedy) {
    return new StoreExistsException(
        "the bucket already contains a store: if its database was lost, "
            + remedy
            + "; for a new store, specify another bucket or s3.prefix");
  }

  /** Puts the database of a new store into service. */
  public void begin() throws IOException {
    check.timelines().confirm(check.timelines().head());
  }

  /** Implements {@link io.intarsia.store.StoreBackend#recover}. */
  public List<String> run(boolean hasSources) throws IOException {
    while (true) {
      Comparison found = check.compare();
      Head head = found.head();
      if (found.state() == State.NO_STORE) {
        return List.of(); // opening the store reports it
      }
      if (found.state() == State.CURRENT) {
        if (head.snapshot().isEmpty()) {
          check.requireOwnBucket(head.store(), hasSources);
        }
        return finish(
            log.isComplete() ? List.of() : List.of("wrote the recovery log to the bucket"));
      }
      if (found.state() == State.NEWER ? restartLog(head, hasSources) : refill(head)) {
        return finish(
            List.of(
                switch (found.state()) {
                  case EMPTY -> "refilled the database from the bucket";
                  case OLDER -> "rolled the database forward from the bucket";
                  default -> "the bucket was older than the database; rewrote its recovery log";
                }));
      }
    }
  }

  private List<String> finish(List<String> notes) throws IOException {
    log.writeSnapshot();
    return notes;
  }

  private boolean restartLog(Head head, boolean hasSources) throws IOException {
    check.requireOwnBucket(head.store(), hasSources);
    LogFolder folder = new LogFolder(bucket, head.store());
    if (check.timelines().isRestored()) { // hosts may have made commits since the dump
      new LostEnd(folder).confirm();
    }
    List<String> entries = folder.entries("");
    String last = entries.isEmpty() ? "" : entries.getLast();
    return check.timelines().restartLog(head, last, LogNames.timeline(last));
  }

  private boolean refill(Head head) throws IOException {
    LogFolder folder = new LogFolder(bucket, check.storeFor(head));
    try (DownloadedLog copy = DownloadedLog.of(folder, temporary)) {
      new LostEnd(folder).compare(copy.last());
      return check
          .timelines()
          .refill(
              head,
              copy.last(),
              LogNames.timeline(copy.last()),
              copy.snapshot(),
              rows -> {
                copy.replay(rows);
                // the log may lack a logout
                for (String key : RecoveryLog.BEST_EFFORT_KEYS) {
                  rows.accept(new Changes.Entry(key, Changes.Entry.DELETED, new byte[0]));
                }
              });
    } catch (DamagedException e) {
      if (!check.timelines().head().equals(head)) {
        return false; // another repair has finished, and compacted the log
      }
      Task.attempt(new LostEnd(folder)::suspect);
      throw new ClusterException(
          "cannot recover the database: "
              + e.getMessage()
              + "; see \"If the recovery log is damaged\" in docs/guides/cluster.md",
          e);
    }
  }

  public LostEnd lostEnd() throws IOException {
    return new LostEnd(new LogFolder(bucket, log.store()));
  }

  /** If the database is behind the log, passes a source of the log's rows to {@code reader}. */
  public void readIfAhead(IoConsumer<IoConsumer<Changes.Sink>> reader) throws IOException {
    Comparison found = check.compare();
    if (found.state() == State.EMPTY || found.state() == State.OLDER) {
      LogFolder folder = new LogFolder(bucket, check.storeFor(found.head()));
      try (DownloadedLog copy = DownloadedLog.of(folder, temporary)) {
        reader.accept(copy::replay);
      }
    }
  }
}
