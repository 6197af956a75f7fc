package io.intarsia.store.record;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.store.RecordLog;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.TooNewException;
import io.intarsia.store.error.TooOldException;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes and checks the spare copies of records. Specified in docs/internals/formats/record.md. */
public record RecordCopies(BlobStore blobs) {
  /** How many records of an earlier release each commit copies, besides its own. */
  private static final int BACKLOG_PER_COMMIT = 16;

  /**
   * Copies the records of a commit, whose lock the caller still holds. A failure is ignored,
   * because the records are durable, and {@link #addMissing} catches up.
   *
   * @param appended how many records the commit has added, up to {@code last}
   */
  public void afterCommit(long appended, long last) {
    try {
      addDownFrom(last, appended + BACKLOG_PER_COMMIT);
      if (!hasCopy(1)) {
        addDownFrom(endOfBacklog(last), BACKLOG_PER_COMMIT);
      }
      blobs.rememberLast(RecordFile.key(last)); // the copies have changed the directory
    } catch (IOException e) {
      DebugLog.ignored("cannot copy a record", e);
      return;
    }
  }

  private void addDownFrom(long last, long limit) throws IOException {
    for (long number = last; number > Math.max(0, last - limit) && !hasCopy(number); number--) {
      write(number);
    }
  }

  /** The backlog is copied from its newest record down, so a bisection finds its end. */
  private long endOfBacklog(long last) throws IOException {
    long without = 1;
    long with = last;
    while (with - without > 1) {
      long middle = (without + with) >>> 1;
      if (hasCopy(middle)) {
        with = middle;
      } else {
        without = middle;
      }
    }
    return without;
  }

  /** Copies each intact record that has no copy. Holds up other commits for one copy at a time. */
  public void addMissing(Coordination coordination) throws IOException {
    List<String> keys = blobs.list(RecordFile.PREFIX);
    blobs.sync(RecordFile.PREFIX); // a copy must not outlive its record in a power failure
    for (long number : missing(keys)) {
      try (var _ = coordination.lock(Coordination.Lock.COMMIT)) {
        write(number);
      }
    }
  }

  /** The records that have no copy in a listing, in which their folder must be sorted. */
  public static List<Long> missing(Collection<String> keys) {
    List<Long> missing = new ArrayList<>();
    long copied = 0;
    for (String key : keys) {
      long number = RecordFile.number(key);
      if (number == 0) {
        copied = Math.max(copied, RecordFile.numberOfCopy(key)); // it sorts before its record
      } else if (number != copied) {
        missing.add(number);
      }
    }
    return missing;
  }

  /** Replaces the copy of a record, unless the record is unreadable. Needs the commit lock. */
  public void write(long number) throws IOException {
    byte[] bytes;
    try {
      bytes =
          Blobs.readAll(blobs, RecordFile.key(number), RecordFile.OVERHEAD + RecordLog.MAX_PAYLOAD);
      RecordFile.decode(number, bytes);
    } catch (NoSuchFileException | DamagedException | TooNewException | TooOldException e) {
      return; // verification reports it
    }
    Blobs.write(blobs, RecordFile.copyKey(number), bytes);
  }

  /**
   * What is wrong with a copy; null if it is intact or has not been written.
   *
   * @param original the record's payload, or null if that is unreadable
   */
  public @Nullable String problem(long number, byte @Nullable [] original) throws IOException {
    String key = RecordFile.copyKey(number);
    try {
      byte[] copy =
          RecordFile.decode(
              key, number, Blobs.readAll(blobs, key, RecordFile.OVERHEAD + RecordLog.MAX_PAYLOAD));
      return original == null || Arrays.equals(original, copy)
          ? null
          : "the file differs from " + RecordFile.key(number);
    } catch (NoSuchFileException e) {
      return null;
    } catch (DamagedException e) {
      return e.what();
    } catch (TooNewException | TooOldException e) {
      return null; // so is the record, which is reported
    }
  }

  private boolean hasCopy(long number) throws IOException {
    return blobs.exists(RecordFile.copyKey(number));
  }
}
