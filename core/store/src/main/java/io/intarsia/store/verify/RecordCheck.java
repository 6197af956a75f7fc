package io.intarsia.store.verify;

import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.record.BlobRecordLog;
import io.intarsia.store.record.RecordCopies;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.util.List;
import java.util.function.ObjLongConsumer;

/**
 * Checks that all records exist, and reads them and their copies. For samples, see
 * docs/internals/formats/verified.md.
 *
 * @param intact receives the payload and number of each intact record that is read
 */
record RecordCheck(
    BlobStore blobs, boolean keepsCopies, Damages damages, ObjLongConsumer<byte[]> intact) {
  /** How many of the last records every sample reads. */
  private static final int RECENT_RECORDS = 1000;

  /** Takes the sorted listing of the records' folder. */
  void run(List<String> keys, VerifyOptions options, FrameSample sample, VerifyState state)
      throws IOException {
    long last = 0;
    long gapless = 0;
    for (String key : keys) {
      long number = RecordFile.numberOfEither(key);
      if (number == 0) {
        damages.add(key, "invalid file name for a record");
      }
      last = Math.max(last, number);
      if (RecordFile.number(key) == gapless + 1) {
        gapless++;
      }
    }
    if (last > 1_000_000_000_000L) {
      damages.add(RecordFile.key(last), "the record number is out of range");
      return;
    }
    long first = Math.min(options.firstRecord(), gapless + 1);
    boolean isSample = options.percent() > 0 && !state.hasDamagedRecords();
    long lastOptional = isSample ? Math.min(gapless, last - RECENT_RECORDS) : 0;
    boolean areIntact = true;
    for (long number = first; number <= last; number++) {
      if (number > lastOptional || sample.takesRecord(number)) {
        areIntact &= check(number);
      }
    }
    if (last > RECENT_RECORDS && (first == 1 || !areIntact)) {
      state.setDamagedRecords(!areIntact);
    }
  }

  /** Returns whether a record and its copy are intact. */
  private boolean check(long number) throws IOException {
    byte[] payload = null;
    try {
      payload = new BlobRecordLog(blobs).readOriginal(number);
      intact.accept(payload, number);
    } catch (DamagedException e) {
      damages.add(RecordFile.key(number), e.what());
    } catch (StoreException e) {
      damages.add(RecordFile.key(number), String.valueOf(e.getMessage()));
    }
    String problem = keepsCopies ? new RecordCopies(blobs).problem(number, payload) : null;
    if (problem != null) {
      damages.add(RecordFile.copyKey(number), problem);
    }
    return payload != null && problem == null;
  }
}
