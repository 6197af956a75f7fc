package io.intarsia.bytes.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LongColumnTest {
  @Test
  void behavesLikeAList() {
    long seed = Long.getLong("intarsia.seed", 1);
    SplittableRandom random = new SplittableRandom(seed);
    LongColumn column = new LongColumn();
    List<Long> expected = new ArrayList<>();
    for (int bits = 0; bits <= Long.SIZE; bits++) {
      long base = random.nextLong();
      for (int i = 0; i < 3000; i++) {
        expected.add(bits == 0 ? base : base + (random.nextLong() >> (Long.SIZE - bits)));
        column.add(expected.getLast());
      }
      int row = random.nextInt(expected.size());
      expected.set(row, random.nextLong());
      column.set(row, expected.get(row));
      int rows = expected.size() - random.nextInt(1500);
      expected.subList(rows, expected.size()).clear();
      column.truncate(rows);
    }
    assertThat(IntStream.range(0, column.size()).mapToObj(column::get).toList())
        .as("seed %d", seed)
        .isEqualTo(expected);
  }
}
