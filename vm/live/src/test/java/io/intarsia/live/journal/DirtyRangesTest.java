package io.intarsia.live.journal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DirtyRangesTest {
  @Test
  void mergesWholeBlocksUpToTheEndOfTheDisk() {
    DirtyRanges ranges = new DirtyRanges(20_000);
    ranges.add(4097, 1);
    ranges.add(19_000, 10);
    ranges.add(0, 1);

    assertThat(ranges.next(0)).isEqualTo(Map.entry(0L, 8192L));
    assertThat(ranges.next(4096)).isEqualTo(Map.entry(4096L, 8192L));
    assertThat(ranges.next(8192)).isEqualTo(Map.entry(16_384L, 20_000L));
    assertThat(ranges.next(20_000)).isNull();
  }

  @Test
  void staysSmallAndLosesNothing() {
    long size = 1L << 36;
    long[] offsets = new Random(1).longs(3L * DirtyRanges.MAX_RANGES, 0, size).toArray();
    DirtyRanges ranges = new DirtyRanges(size);
    for (long offset : offsets) {
      ranges.add(offset, 1);
    }

    for (long offset : offsets) {
      assertThat(ranges.next(offset)).extracting(Map.Entry::getKey).isEqualTo(offset);
    }
    int count = 0;
    for (var range = ranges.next(0); range != null; range = ranges.next(range.getValue())) {
      count++;
    }
    assertThat(count).isBetween(2, DirtyRanges.MAX_RANGES);
  }
}
