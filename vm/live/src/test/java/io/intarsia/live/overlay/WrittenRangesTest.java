package io.intarsia.live.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.RangeCollector;
import io.intarsia.bytes.RangeList;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WrittenRangesTest {
  @TempDir Path directory = Path.of("");

  @Test
  void coversFlushedAndUnflushedChangesOfAllLayers() throws IOException {
    long seed = Long.getLong("intarsia.seed", 1);
    System.out.println("intarsia.seed=" + seed);
    Random random = new Random(seed);
    byte[] base = new byte[(8 << 20) + 100];
    random.nextBytes(base);
    LayeredDisk.create(directory, base.length, new byte[0]);
    RangeCollector changed = new RangeCollector();
    try (LayeredDisk disk =
        LayeredDisk.open(directory, 0, new MemorySource("base", base), new byte[0])) {
      disk.skipSyncs(); // which also adds no blocks ahead of appends
      for (int i = 0; i < 100; i++) {
        int length = 1 + random.nextInt(20_000);
        int offset = Math.min(random.nextInt(base.length * 21 / 20), base.length - length);
        if (random.nextBoolean()) {
          disk.write(offset, base, 0, length);
        } else {
          disk.zero(offset, length);
        }
        changed.add(offset, offset + (long) length);
        if (i % 30 == 29) {
          disk.seal();
          disk.skipSyncs();
        } else if (random.nextInt(5) == 0) {
          disk.flush();
        }
        RangeList expected = changed.list().widened(Layer.BLOCK).slice(0, base.length);
        RangeList found = WrittenRanges.of(directory, 0);
        assertThat(expected.without(found).bytes()).isZero();
        assertThat(found.bytes()).isEqualTo(expected.bytes());
      }
    }
  }
}
