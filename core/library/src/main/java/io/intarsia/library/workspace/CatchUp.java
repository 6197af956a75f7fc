package io.intarsia.library.workspace;

import io.intarsia.catalog.Catalog;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.store.RecordLog;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;

/** Brings a catalog to the end of the records, which are what counts. */
public final class CatchUp {
  private CatchUp() {}

  /**
   * Brings a catalog to the end of the records, for who is going to build on their being all.
   *
   * @throws DamagedException if one is missing
   */
  public static void whole(Catalog catalog, RecordLog records) throws IOException {
    run(catalog, records);
    records.requireNoGap(catalog.lastRecord());
  }

  /** Applies records that the catalog has not seen: a crash came between the two. */
  public static void run(Catalog catalog, RecordLog records) throws IOException {
    run(catalog, records, Long.MAX_VALUE);
  }

  /**
   * The same.
   *
   * @param last record that is applied
   */
  public static void run(Catalog catalog, RecordLog records, long last) throws IOException {
    long first = catalog.lastRecord() + 1;
    long end = first;
    while (end - 1 < last && records.exists(end)) {
      end++;
    }
    if (end > first) {
      records.sync(); // the catalog must not remember what a power failure may take back
    }
    for (long next = first; next < end; next++) {
      byte[] payload = records.read(next);
      VersionRecord entry = VersionRecordCodec.decode(payload);
      catalog.apply(next, entry.change(), entry.author(), payload);
    }
  }
}
