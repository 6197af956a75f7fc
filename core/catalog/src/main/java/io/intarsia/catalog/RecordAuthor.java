package io.intarsia.catalog;

import java.time.Instant;

/**
 * Who made a record, and when.
 *
 * @param name of the user
 * @param at in whole milliseconds
 */
public record RecordAuthor(String name, Instant at) {
  public RecordAuthor {
    at = CatalogLimits.requireTime(at);
  }
}
