package io.intarsia.bytes.table;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchLongsTest {
  @TempDir Path tmp;

  @Test
  void keepsValuesOnTheHeapAndBeyond() {
    ScratchLongs longs = new ScratchLongs(100);
    long[] indexes = {0, 99, 100, 524_387, 524_388, 5_000_000};
    for (long index : indexes) {
      longs.set(index, ~index);
    }
    for (long index : indexes) {
      assertThat(longs.get(index)).isEqualTo(~index);
      assertThat(longs.get(index + 2)).isZero();
    }
    assertThat(longs.get(3_000_000)).isZero();
    assertThat(longs.heapBytes()).isEqualTo(800);
    longs.clear();
    assertThat(Arrays.stream(indexes).map(longs::get)).containsOnly(0L);
  }

  @Test
  void leavesNoFileAndWorksWithoutADirectory() {
    for (Path directory : List.of(tmp, tmp.resolve("missing"))) {
      ScratchPages pages = new ScratchPages(directory);
      pages.set(7, 42);
      assertThat(pages.get(7)).isEqualTo(42);
      assertThat(tmp).isEmptyDirectory();
      pages.free();
    }
  }

  /** The expected value is from {@code openssl mac SIPHASH}. */
  @Test
  void masksWithSipHash() {
    SipHash hash = new SipHash(0x0706050403020100L, 0x0f0e0d0c0b0a0908L);
    assertThat(hash.of(0x0706050403020100L)).isEqualTo(0x93f5f5799a932462L);
  }
}
