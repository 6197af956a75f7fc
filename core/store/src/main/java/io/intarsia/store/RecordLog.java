package io.intarsia.store;

import java.io.IOException;
import java.util.List;

/**
 * The version records, numbered from 1 without gaps. Each has a file and a spare copy, and is lost
 * only if both are. Specified in docs/internals/formats/record.md. Thread-safe.
 */
public interface RecordLog {
  /** The longest payload, in bytes. */
  int MAX_PAYLOAD = 1 << 20;

  /** The format version of records that every release understands. */
  int VERSION = 2;

  /** The format of records about live images; releases without it refuse the store. */
  int LIVE_VERSION = 3;

  /** The format of records that name their author. */
  int AUTHORED_VERSION = 4;

  /** The format of records of versions with a kept file, which older releases could lose. */
  int FILE_VERSION = 5;

  /** The format of live image records that name a host. */
  int HOST_VERSION = 6;

  /** The format of records that undelete a version. */
  int UNDELETE_VERSION = 7;

  /** The format of records that protect a version, which older releases might remove. */
  int PROTECT_VERSION = 8;

  /** The format of records that stand in for a lost one, or accept that loss. */
  int LOSS_VERSION = 9;

  /** The format of records with the status of a version, which older releases would disregard. */
  int STATUS_VERSION = 10;

  /** The format of records that group or resize live images. */
  int GROUP_VERSION = 11;

  /** The format of records that add a version with its trust. */
  int TRUST_VERSION = 12;

  /** The format of records that add a version with its state, or concern an attempt of patch. */
  int ATTEMPT_VERSION = 13;

  /** The format of records that choose local durability. Its readers also know the journal. */
  int JOURNAL_VERSION = 14;

  /** The format of records with tagged fields. */
  int TAGGED_VERSION = 15;

  /** The newest format that this release reads. */
  int NEWEST_VERSION = TAGGED_VERSION;

  /** Number of the newest record; 0 if there is none. Outside a commit, this lists the records. */
  long last() throws IOException;

  /**
   * Checks that the log ends at {@code applied}, not at a gap. Others may append concurrently.
   *
   * @throws io.intarsia.store.error.DamagedException if an applied record, or one before the
   *     newest, is missing
   */
  void requireNoGap(long applied) throws IOException;

  /** Costs at most two file system lookups. */
  boolean exists(long number) throws IOException;

  /**
   * The payload of a record.
   *
   * @throws io.intarsia.store.error.DamagedException if its file and its copy are missing or
   *     damaged
   */
  byte[] read(long number) throws IOException;

  /** Syncs all records, including those of dead processes, before anything durable uses them. */
  void sync() throws IOException;

  /**
   * Adds a record; it is durable when this returns.
   *
   * @param version {@link #VERSION} or one of those after it
   * @return its number
   * @throws IllegalStateException outside {@link Store#commit}
   */
  long append(byte[] payload, int version) throws IOException;

  /** A record to add, and its format version. Its bytes must not be modified. */
  record Payload(byte[] bytes, int version) {}

  /**
   * Adds one or more records. In a cluster, either all are added or none; elsewhere, a crash may
   * leave only the first ones.
   *
   * @return the number of the first
   */
  default long appendAll(List<Payload> payloads) throws IOException {
    long last = 0;
    for (Payload payload : payloads) {
      last = append(payload.bytes(), payload.version());
    }
    return last - payloads.size() + 1;
  }

  /** Adds a record of {@link #VERSION}. */
  default long append(byte[] payload) throws IOException {
    return append(payload, VERSION);
  }

  /**
   * Durably rewrites a damaged or missing record with its original payload and format version.
   *
   * @throws IllegalStateException outside {@link Store#commit}
   */
  void restore(long number, byte[] payload, int version) throws IOException;

  /** Writes a record of {@link #VERSION} again. */
  default void restore(long number, byte[] payload) throws IOException {
    restore(number, payload, VERSION);
  }
}
