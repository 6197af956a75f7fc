package io.intarsia.catalog;

import java.time.Instant;

/** The user who wrote a record, and when, in whole milliseconds. */
public record RecordAuthor(String name, Instant at) {
  public RecordAuthor {
    at = CatalogLimits.requireTime(at);
  }
}
