package io.intarsia.benchmarks;

import io.intarsia.library.record.VersionRecordCodec;
import io.intarsia.store.Access;
import io.intarsia.store.RecordLog;
import io.intarsia.store.Store;
import io.intarsia.store.StoreLocation;
import io.intarsia.store.crypt.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Adds records to an encrypted store by repeating its last one, such as a new description. */
public final class ManyRecords {
  private ManyRecords() {}

  /** Takes the store's directory, its key file, and the number of records that it is to have. */
  public static void main(String[] args) throws IOException {
    Secret key = Secret.of(Files.readAllBytes(Path.of(args[1])));
    try (Store store = Store.open(StoreLocation.of(Path.of(args[0])), Access.WRITE, () -> key)) {
      store.commit(null, records -> repeatLast(records, Long.parseLong(args[2])));
    }
  }

  private static long repeatLast(RecordLog records, long total) throws IOException {
    long last = records.last();
    byte[] payload = records.read(last);
    while (last < total) {
      last = records.append(payload, VersionRecordCodec.version(payload));
    }
    return last;
  }
}
