package io.intarsia.store;

import java.io.IOException;

/**
 * The version records, numbered from 1 without gaps. Each stands in a file of its own, specified in
 * docs/internals/formats/record.md. Thread-safe.
 */
public interface RecordLog {
  /** The longest payload, in bytes. */
  int MAX_PAYLOAD = 1 << 20;

  /** The format version of records that every release understands. */
  int VERSION = 2;

  /** That of records about live images: a release that does not know them refuses the store. */
  int LIVE_VERSION = 3;

  /** That of records that say who made them. */
  int AUTHORED_VERSION = 4;

  /** That of records of versions that came with their image file, which older releases may lose. */
  int FILE_VERSION = 5;

  /** That of records of live images that say on which host they are. */
  int HOST_VERSION = 6;

  /** Number of the newest record; 0 if there is none. Lists the directory of records. */
  long last() throws IOException;

  /**
   * Checks that a caller that has applied all records up to that number has met the end of the log
   * and not a gap. Others may append meanwhile.
   *
   * @throws io.intarsia.store.error.DamagedException if a record is missing: one that was applied,
   *     or one before the newest
   */
  void requireNoGap(long applied) throws IOException;

  /** Whether a record of that number exists; one look at the file system. */
  boolean exists(long number) throws IOException;

  /**
   * The payload of a record.
   *
   * @throws io.intarsia.store.error.DamagedException if it is missing or its checksum is wrong
   */
  byte[] read(long number) throws IOException;

  /**
   * Makes all present records durable, including those of a process that died before it could.
   * Called before something durable is built on them.
   */
  void sync() throws IOException;

  /**
   * Adds a record; it is durable when this returns.
   *
   * @param version {@link #VERSION} or one of those after it
   * @return its number
   * @throws IllegalStateException outside {@link Store#commit}
   */
  long append(byte[] payload, int version) throws IOException;

  /** Adds a record of {@link #VERSION}. */
  default long append(byte[] payload) throws IOException {
    return append(payload, VERSION);
  }

  /**
   * Writes a record again that is damaged or missing; it is durable when this returns.
   *
   * @param payload what it said
   * @param version that it had
   * @throws IllegalStateException outside {@link Store#commit}
   */
  void restore(long number, byte[] payload, int version) throws IOException;

  /** Writes a record of {@link #VERSION} again. */
  default void restore(long number, byte[] payload) throws IOException {
    restore(number, payload, VERSION);
  }
}
