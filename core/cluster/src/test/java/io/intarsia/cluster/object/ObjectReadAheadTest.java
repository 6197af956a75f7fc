package io.intarsia.cluster.object;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ObjectReadAheadTest {
  private final byte[] object = new byte[30 << 20];
  private final AtomicInteger reads = new AtomicInteger();
  private final ObjectReadAhead ahead =
      new ObjectReadAhead((_, position, length) -> {
        reads.incrementAndGet();
        return Arrays.copyOfRange(object, (int) position, (int) position + length);
      });

  ObjectReadAheadTest() {
    new Random(1).nextBytes(object);
  }

  private void read(int position, int length) throws IOException {
    assertThat(ahead.read("a", object.length, position, length))
        .isEqualTo(Arrays.copyOfRange(object, position, position + length));
  }

  @Test
  void coalescesSequentialReads() throws IOException {
    int length = 700_001;
    int position = 0;
    for (; position + length < object.length; position += length) {
      read(position, length);
    }
    read(position, object.length - position);
    assertThat(reads).hasValue(2 + 4);
  }

  @Test
  void doesNotReadAheadForScatteredReads() throws IOException {
    for (int position = 20 << 20; position > 0; position -= 5 << 20) {
      read(position, 1000);
    }
    assertThat(reads).hasValue(4);
  }
}
