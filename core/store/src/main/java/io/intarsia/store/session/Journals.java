package io.intarsia.store.session;

import io.intarsia.bytes.IoConsumer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The journals of a cluster's live images, whose entries are opaque here. Specified in
 * docs/internals/formats/journal.md. Thread-safe.
 */
public interface Journals {
  /**
   * The state of one journal.
   *
   * @param writer the token of the only process that may append
   * @param timeline that of the database when the journal was last claimed
   * @param isInDoubt whether the database has restarted or failed over since, and so may have lost
   *     entries
   * @param first the first entry to replay; 0 if the journal has never been complete
   * @param end the entry after the last one to replay
   * @param next the number of the next entry
   * @param bytes the size of all entries
   * @param age the time since the last entry to replay
   * @param flushWait the longest wait that its writer has reported lately
   */
  record Head(
      long live,
      long writer,
      long timeline,
      boolean isInDoubt,
      long first,
      long end,
      long next,
      long diskBytes,
      long bytes,
      boolean isFenced,
      Duration age,
      Duration flushWait) {
    /** Whether a takeover can replay it. */
    public boolean isComplete() {
      return first > 0;
    }

    /** Whether a writer's entries before this position are all there. */
    public boolean hasReached(Position position) {
      return writer == position.writer() && next >= position.number();
    }
  }

  /** The place of an entry that is yet to be appended. */
  record Position(long live, long writer, long number) {
    public Position plus(int entries) {
      return new Position(live, writer, number + entries);
    }
  }

  /**
   * An entry, whose bytes are either here or in an object.
   *
   * @param layer the highest overlay layer that its data may come from
   * @param bytes empty if there is an object
   * @param object empty if there is none
   */
  record Entry(long number, int layer, int size, byte[] bytes, String object) {}

  /** The heads of those of the live images that have one. */
  List<Head> heads(List<Long> live) throws IOException;

  /** The live images that have a head. */
  List<Long> list() throws IOException;

  /**
   * Lifts the fence for the live image's owner. Requires the commit lock. The head gets a new
   * writer unless it is at the known position.
   *
   * @param known null if there is none
   * @param mayBeAppended whether an append at that position may have succeeded
   */
  Head claim(long live, @Nullable Position known, boolean mayBeAppended) throws IOException;

  /** Prepares an entry for {@link #append}, and uploads a large one. */
  Entry stage(Position position, int layer, byte[] bytes) throws IOException;

  /**
   * Appends durably, with one request that may be repeated. Returns false if the writer must
   * {@linkplain #claim claim} the journal again.
   *
   * @param first makes the entries from this one on the ones to replay; 0 changes nothing
   */
  boolean append(Position position, Entry entry, long first, long diskBytes) throws IOException;

  /** Ends all appends to these journals at one instant, and returns their heads. */
  List<Head> fence(List<Long> live) throws IOException;

  /** Visits the entries to replay onto a base that has the layers below {@code firstLayer}. */
  void visit(Head head, int firstLayer, IoConsumer<Entry> visitor) throws IOException;

  /** The bytes of an entry; null if its object is missing or too short. */
  byte @Nullable [] read(Entry entry) throws IOException;

  /** Deletes the entries that are no longer replayed, once a commit is in the recovery log. */
  void trim(long live, int firstLayer) throws IOException;

  /** Deletes a journal, whose live image was discarded or taken over. */
  void delete(long live) throws IOException;

  /** Records for how long a flush has waited. */
  void reportWait(long live, Duration wait) throws IOException;
}
