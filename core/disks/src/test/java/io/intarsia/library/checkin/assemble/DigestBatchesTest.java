package io.intarsia.library.checkin.assemble;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.security.MessageDigests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class DigestBatchesTest {
  /** The workers never run, so buffers are reused as early as possible. */
  @Test
  void hashesManyFilesAtOnceLikeTheJdk() throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    List<Runnable> tasks = new ArrayList<>();
    DigestBatches batches = new DigestBatches(tasks::add);
    List<PendingDigest> pending = new ArrayList<>();
    List<byte[]> expected = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      byte[] file = new byte[random.nextInt(1, DigestBatches.MAX_FILE_BYTES + 1)];
      int hole = random.nextInt(file.length);
      random.nextBytes(file);
      Arrays.fill(file, 0, hole, (byte) 0);
      batches.begin(file.length);
      batches.hole(0, hole);
      batches.data(hole, file, hole, file.length - hole);
      if (i % 30 == 29) { // a digest is needed in the middle of another file
        assertThat(pending.removeLast().await()).isEqualTo(expected.removeLast());
      }
      if (i % 7 != 0) { // the others turn out to be stored already
        pending.add(batches.finish());
        expected.add(MessageDigests.sha256().digest(file));
      }
    }
    for (int i = 0; i < pending.size(); i++) {
      assertThat(pending.get(i).await()).isEqualTo(expected.get(i));
    }
    assertThat(tasks).hasSizeBetween(3, 8);
  }
}
