package io.intarsia.cli;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.command.Intarsia;
import io.intarsia.store.cache.CacheCounter;
import io.intarsia.store.cache.CacheWarnings;

/** Shows the problems of the read cache during a command, and its totals afterwards. */
final class CacheReport implements AutoCloseable {
  private final Intarsia program;
  private final CacheWarnings warnings;
  private final long hitsBefore = CacheCounter.HITS.total();
  private final long missesBefore = CacheCounter.MISSES.total();
  private final long evictionsBefore = CacheCounter.EVICTIONS.total();
  private final long errorsBefore = CacheCounter.ERRORS.total();

  CacheReport(Intarsia program) {
    this.program = program;
    this.warnings = CacheWarnings.sendTo(program::note);
  }

  @Override
  public void close() {
    warnings.close();
    long hits = CacheCounter.HITS.total() - hitsBefore;
    long misses = CacheCounter.MISSES.total() - missesBefore;
    long evictions = CacheCounter.EVICTIONS.total() - evictionsBefore;
    long errors = CacheCounter.ERRORS.total() - errorsBefore;
    if (hits + misses + evictions + errors == 0) {
      return;
    }
    DebugLog.event(
        "read cache: hits {}, misses {}, evictions {}, errors {}", hits, misses, evictions, errors);
    if (program.isVerbose()) {
      String totals = "read cache: hits %s, misses %s, evictions %s, errors %s";
      program.progress().inform(totals.formatted(hits, misses, evictions, errors));
    }
  }
}
