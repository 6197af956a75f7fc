package io.intarsia.library.checkin;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.fixture.Seeded;
import io.intarsia.store.Store;
import io.intarsia.store.StoreBackend;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.crypt.Secret;
import io.intarsia.testing.TestKeys;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EncryptedSpoolTest {
  private static final int STEP = Spool.STEP_BYTES;

  @TempDir Path directory;

  /** Covers holes in the middle and at the end, and final steps shorter than an AES block. */
  @Test
  void anyRangeReadsBackAsWritten() throws IOException {
    Random random = Seeded.random();
    Secret key = Secret.of(TestKeys.hexadecimal(2));
    StoreOptions options = StoreOptions.ofChunkSize(64 << 10);
    try (Store store =
        Store.createEncrypted(StoreBackend.of(directory.resolve("store")), options, key).store()) {
      for (int size : new int[] {1, 5, 16, STEP, STEP + 1, 3 * STEP, 5 * STEP + 5, 6 * STEP + 17}) {
        byte[] disk = disk(random, size);
        try (SourceFile file =
            SourceFile.spool(new ByteArrayInputStream(disk), store.temporaryFile("disk"))) {
          assertThat(file.source().size()).isEqualTo(size);
          assertThat(file.source().read(0, size)).isEqualTo(disk);
          for (int i = 0; i < 200; i++) {
            int from = random.nextInt(size);
            int to = from + random.nextInt(Math.min(size - from, 2 * STEP) + 1);
            assertThat(file.source().read(from, to - from))
                .isEqualTo(Arrays.copyOfRange(disk, from, to));
          }
        }
      }
    }
  }

  private static byte[] disk(Random random, int size) {
    byte[] disk = new byte[size];
    random.nextBytes(disk);
    for (int at = 0; at < size; at += STEP) {
      if (random.nextInt(3) == 0) {
        Arrays.fill(disk, at, Math.min(size, at + STEP), (byte) 0);
      }
    }
    return disk;
  }
}
