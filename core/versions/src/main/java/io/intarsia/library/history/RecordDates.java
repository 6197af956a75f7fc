package io.intarsia.library.history;

import io.intarsia.catalog.Version;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Recognizes the records that were written while the clock was behind. */
final class RecordDates {
  private static final Duration MAX_CLOCK_SKEW = Duration.ofHours(1);

  /** By record number, the latest time at which a version up to that record was created. */
  private final NavigableMap<Long, Instant> latest = new TreeMap<>();

  /** Versions from the future prove nothing, and are ignored. */
  RecordDates(List<Version> versions, Instant now) {
    Instant newest = Instant.MIN;
    for (Version each :
        versions.stream().sorted(Comparator.comparingLong(Version::recordNumber)).toList()) {
      if (each.created().isAfter(newest) && !each.created().isAfter(now)) {
        newest = each.created();
        latest.put(each.recordNumber(), newest);
      }
    }
  }

  /** Whether a record is dated before a version that precedes it in the log. */
  boolean isBackdated(long record, Instant date) {
    Map.Entry<Long, Instant> before = latest.lowerEntry(record);
    return before != null && date.plus(MAX_CLOCK_SKEW).isBefore(before.getValue());
  }
}
