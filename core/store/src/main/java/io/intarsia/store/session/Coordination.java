package io.intarsia.store.session;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Locks and sessions of the processes that use a store at once. Thread-safe. */
public interface Coordination {
  /** Locks that exclude all other threads and processes. */
  enum Lock {
    /** Publishing objects, writing records, changing what is condemned. */
    COMMIT("commit"),
    /** Garbage collection. Taken before the others. */
    GC("gc"),
    /** Replacing index segments, deleting packs. Taken before {@link #COMMIT}. */
    INDEX("index"),
    /** Writing the index of files in {@code search/}. Taken alone. */
    SEARCH("search"),
    /** Writing the full-text index in {@code search/}. Taken alone. */
    TEXT("text");

    private final String fileName;

    Lock(String fileName) {
      this.fileName = fileName;
    }

    String fileName() {
      return fileName;
    }
  }

  interface Held extends AutoCloseable {
    @Override
    void close() throws IOException;
  }

  /** Waits for a lock. Not reentrant. */
  Held lock(Lock lock) throws IOException;

  /** Takes a lock if no other thread of any process has it; else null. */
  @Nullable Held tryLock(Lock lock) throws IOException;

  /** Begins a session, which has seen no epoch yet. */
  Session begin() throws IOException;

  /** Cleans up after dead sessions; returns each live session's last seen epoch, or -1. */
  Map<Long, Long> sweep() throws IOException;

  /** Like {@link #sweep}, but read-only. */
  Map<Long, Long> live() throws IOException;

  /** Whether a session has died or was abandoned since the last {@link #sweep}; true if unknown. */
  default boolean hasDeadSessions() throws IOException {
    return true;
  }

  /** Whether a release that ignores the inventory has the store open; true if unknown. */
  default boolean hasEarlierRelease() throws IOException {
    return true;
  }

  /** The time on a clock shared by all processes, regardless of host clock skew. */
  default Instant now() throws IOException {
    return Instant.now();
  }
}
