package io.intarsia.store.cache;

import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileLockInterruptionException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Receives the errors of the read cache, none of which may fail a read. Thread-safe. */
final class CacheErrors {
  /** A broken cache fails at every read. After this many, only powers of two are logged. */
  private static final int ALWAYS_LOGGED = 16;

  private static final Map<Class<?>, Long> OCCURRENCES = new ConcurrentHashMap<>();

  private CacheErrors() {}

  /** Logs and counts an error that the user need not act on. */
  static void ignore(Throwable error) {
    if (!isRace(error)) {
      CacheCounter.ERRORS.increment();
    }
    if (DebugLog.isOn()) {
      long count = OCCURRENCES.merge(error.getClass(), 1L, Long::sum);
      if (count <= ALWAYS_LOGGED || Long.bitCount(count) == 1) {
        DebugLog.ignored("read cache error (number {} of its type)", error, count);
      }
    }
  }

  /** Like {@link #ignore}, but also warns. */
  static void report(Path directory, IOException error) {
    ignore(error);
    if (!isRace(error)) {
      CacheWarnings.report(CacheProblem.of(directory, error));
    }
  }

  static void report(CacheProblem problem) {
    CacheCounter.ERRORS.increment();
    CacheWarnings.report(problem);
  }

  /** In a healthy cache, others delete, claim and close files, and readers are interrupted. */
  static boolean isRace(Throwable error) {
    return error instanceof NoSuchFileException
        || error instanceof FileAlreadyExistsException
        || error instanceof ClosedChannelException
        || error instanceof FileLockInterruptionException;
  }
}
