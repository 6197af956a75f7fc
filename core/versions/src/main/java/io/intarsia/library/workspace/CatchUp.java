package io.intarsia.library.workspace;

import io.intarsia.catalog.Catalog;
import io.intarsia.library.record.VersionRecord;
import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.store.RecordLog;
import io.intarsia.store.error.DamagedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Applies pending records to a catalog. The records are authoritative. */
public final class CatchUp {
  /** The payloads that one transaction applies. Other writers wait for it. */
  private static final int BATCH_BYTES = 256 << 10;

  private CatchUp() {}

  /** Applies all records; throws {@link DamagedException} if one is missing. */
  public static void whole(Catalog catalog, RecordLog records) throws IOException {
    run(catalog, records);
    records.requireNoGap(catalog.lastRecord());
  }

  /** Applies the records that the catalog has not seen, for example after a crash. */
  public static void run(Catalog catalog, RecordLog records) throws IOException {
    run(catalog, records, Long.MAX_VALUE);
  }

  /** Applies the pending records up to {@code last}. */
  public static void run(Catalog catalog, RecordLog records, long last) throws IOException {
    long first = catalog.lastRecord() + 1;
    long end = first;
    while (end - 1 < last && records.exists(end)) {
      end++;
    }
    if (end > first) {
      records.sync(); // the catalog must not contain records that a power failure could lose
    }
    long next = first;
    while (next < end) {
      List<Catalog.Entry> batch = new ArrayList<>();
      try {
        for (int bytes = 0; next < end && bytes < BATCH_BYTES; next++) {
          byte[] payload = records.read(next);
          VersionRecord entry = VersionRecordCodec.decode(payload);
          batch.add(new Catalog.Entry(next, entry.change(), entry.author(), payload));
          bytes += payload.length;
        }
      } catch (IOException e) {
        catalog.applyAll(batch); // the versions before an unreadable record stay available
        throw e;
      }
      catalog.applyAll(batch);
    }
  }
}
