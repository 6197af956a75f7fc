package io.intarsia.store.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.store.RecordLog;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.blob.MemoryBlobs;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.error.StoreException;
import io.intarsia.store.frame.TwinCrc;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class CheckpointTest {
  private final BlobStore blobs = new MemoryBlobs();
  private final CheckpointWriter writer = new CheckpointWriter(blobs, blobs, 4, 2);

  private void addRecords(int count, int bytes) throws IOException {
    for (int number = 1; number <= count; number++) {
      byte[] file = RecordFile.encode(number, new byte[bytes], RecordLog.VERSION);
      Blobs.write(blobs, RecordFile.key(number), file);
    }
  }

  @Test
  void writesOnlyThePartsThatGrow() throws IOException {
    addRecords(11, 1);
    List<Checkpoint.Part> parts = writer.write(7, List.of(), (_, _) -> {}).parts();
    List<String> written = new ArrayList<>();
    writer.write(8, parts, (file, _) -> written.add(file));
    assertThat(written).isEmpty();
    writer.write(11, parts, (file, _) -> written.add(file));
    assertThat(written).containsExactly("checkpoint/5.ckpt", "checkpoint/9.ckpt");
  }

  @Test
  void aFullBundleEndsEarly() throws IOException {
    addRecords(17, RecordLog.MAX_PAYLOAD);
    byte[] head = new CheckpointWriter(blobs, blobs).write(17, List.of(), (_, _) -> {}).encode();
    RecordBundle tail = Checkpoint.decode(head).tail();
    assertThat(tail.file(15)).isNotNull();
    assertThat(tail.file(16)).isNull();
  }

  @Test
  void copiesNoDamagedRecord() throws IOException {
    addRecords(5, 1);
    Blobs.write(blobs, RecordFile.key(2), new byte[41]);
    assertThatThrownBy(() -> writer.write(5, List.of(), (_, _) -> {}))
        .isInstanceOf(DamagedException.class);
  }

  @Test
  void aForgedHeadIsParsedOrRefused() throws IOException {
    addRecords(8, 1);
    byte[] head = writer.write(8, List.of(), (_, _) -> {}).encode();
    int refused = 0;
    for (int at = 0; at < head.length - 8; at++) {
      for (int value : new int[] {0, 1, -1, 8193, Integer.MAX_VALUE, Integer.MIN_VALUE}) {
        for (int end : new int[] {at, head.length - 8}) {
          byte[] forged = Arrays.copyOf(head, end + 8);
          LittleEndian.put32(forged, at, value);
          LittleEndian.put64(forged, end, TwinCrc.of(forged, 0, end));
          try {
            assertThat(Checkpoint.decode(forged).encode()).isEqualTo(forged);
          } catch (StoreException e) {
            refused++;
          }
        }
      }
    }
    assertThat(refused).isPositive();
  }
}
