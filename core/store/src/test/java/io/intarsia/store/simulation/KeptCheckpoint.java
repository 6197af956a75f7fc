package io.intarsia.store.simulation;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.store.RecordLog;
import io.intarsia.store.Store;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.MemoryBlobs;
import io.intarsia.store.record.BlobRecordLog;
import io.intarsia.store.record.Checkpoint;
import io.intarsia.store.record.CheckpointWriter;
import io.intarsia.store.record.RecordBundle;
import io.intarsia.store.record.RecordFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A checkpoint with tiny parts that follows the store through crashes and key changes. */
final class KeptCheckpoint {
  private final Map<String, byte[]> files = new HashMap<>();
  private List<Checkpoint.Part> parts = List.of();

  /** The checkpoint alone must yield every record, with the store's current keys. */
  void updateAndCheck(Store store) throws IOException {
    int last = (int) store.records().last();
    if (last == 0) {
      return;
    }
    var writer = new CheckpointWriter(store.location().blobs(), store.parts().blobs(), 4, 2);
    Checkpoint head = Checkpoint.decode(writer.write(last, parts, files::put).encode());
    parts = head.parts();
    List<RecordBundle> bundles = new ArrayList<>();
    for (Checkpoint.Part part : parts) {
      bundles.add(RecordBundle.of(part, requireNonNull(files.get(part.file()))));
    }
    bundles.add(head.tail());

    BlobStore unpacked = new MemoryBlobs();
    RecordLog log = new BlobRecordLog(store.parts().keys().blobs(unpacked));
    int number = 1;
    for (RecordBundle bundle : bundles) {
      for (; number < bundle.end(); number++) {
        Blobs.write(unpacked, RecordFile.key(number), requireNonNull(bundle.file(number)));
        assertThat(log.read(number)).isEqualTo(store.records().read(number));
      }
    }
    assertThat(log.last()).isEqualTo(last);
  }
}
