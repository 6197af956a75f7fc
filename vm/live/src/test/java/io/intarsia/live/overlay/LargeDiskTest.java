package io.intarsia.live.overlay;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.MemorySource;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A disk of 16 TiB, whose blocks lie in 17 files. */
class LargeDiskTest {
  private static final byte[] NO_KEY = {};
  private static final long FILE = 1L << 40;
  private static final long SIZE = 16 * FILE + 5000;
  private static final byte[] BYTES = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10};

  @TempDir Path directory = Path.of("");

  @Test
  void filesMeetWithoutASeam() throws IOException {
    LayeredDisk.create(directory, SIZE, NO_KEY);
    long[] places = {FILE - 5, 9 * FILE - 10_000, SIZE - BYTES.length};
    try (LayeredDisk disk = open()) {
      for (long place : places) {
        disk.write(place, BYTES, 0, BYTES.length);
      }
    }
    try (LayeredDisk disk = open()) {
      for (long place : places) {
        assertThat(disk.read(place, BYTES.length)).isEqualTo(BYTES);
      }
      assertThat(disk.nextData(0)).isEqualTo(FILE - 4096);
      assertThat(disk.nextHole(FILE - 4096)).isEqualTo(FILE + 4096);
      assertThat(disk.nextData(9 * FILE)).isEqualTo(16 * FILE + 4096);
      disk.zero(3, SIZE - 4);
      assertThat(disk.read(FILE - 5, BYTES.length)).containsOnly(0);
      assertThat(disk.read(SIZE - 1, 1)).containsExactly(10);
      assertThat(LayeredDisk.writtenBytes(directory)).isLessThan(1 << 20);
    }
  }

  private LayeredDisk open() throws IOException {
    return LayeredDisk.open(directory, 0, new MemorySource("base", new byte[0]), NO_KEY);
  }
}
