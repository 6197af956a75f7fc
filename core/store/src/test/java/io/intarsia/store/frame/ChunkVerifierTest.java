package io.intarsia.store.frame;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.work.ThreadBuffer;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChunkVerifierTest {
  private static final int CHUNK = 100;
  private static final int FRAMES = 200;

  @ParameterizedTest
  @ValueSource(ints = {0, 16 * CHUNK, ChunkVerifier.BATCH_BYTES})
  void reportsEachFrameOnceWithItsBytesAndItsWrongChunks(int batchBytes) throws IOException {
    ChunkVerifier verifier =
        new ChunkVerifier(Fingerprints.plain(), new ThreadBuffer(), batchBytes);
    Random random = new Random(1);
    byte[] plain = new byte[6 * CHUNK];
    int[] reports = new int[FRAMES];
    for (int i = 0; i < FRAMES; i++) {
      random.nextBytes(plain);
      int length = CHUNK * random.nextInt(1, 7);
      List<ChunkVerifier.Chunk> chunks = new ArrayList<>();
      List<Fingerprint> wrong = new ArrayList<>();
      for (int at = 0; at < length; at += CHUNK) {
        chunks.add(new ChunkVerifier.Chunk(Fingerprint.ofChunk(plain, at, CHUNK), at, CHUNK));
        if (random.nextInt(10) == 0) {
          plain[at + random.nextInt(CHUNK)] ^= 1;
          wrong.add(chunks.getLast().fingerprint());
        }
      }
      byte[] frame = Arrays.copyOf(plain, length);
      int number = i;
      verifier.add(
          plain,
          length,
          chunks,
          (bytes, offset, mismatched) -> {
            assertThat(Arrays.copyOfRange(bytes, offset, offset + length)).isEqualTo(frame);
            assertThat(mismatched).isEqualTo(wrong);
            reports[number]++;
          });
    }
    verifier.flush();

    assertThat(reports).containsOnly(1);
  }
}
