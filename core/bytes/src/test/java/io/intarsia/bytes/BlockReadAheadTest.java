package io.intarsia.bytes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The round trips and bytes that a guest's reads cost. */
class BlockReadAheadTest {
  private static final int MIB = 1 << 20;

  private final Random random = new Random(1);
  private final List<Long> requests = new ArrayList<>();
  private long fetchedBytes;

  /** The reads that had to wait for a request of their own. */
  private int roundTrips;

  private BlockReadAhead disk(long size) {
    return BlockReadAhead.forGuest(
        size,
        128 * MIB,
        (offset, length) -> {
          assertThat(length).isBetween(1, GuestReads.MAX_AREA_BYTES);
          assertThat(offset + length).isLessThanOrEqualTo(size);
          requests.add(offset);
          fetchedBytes += length;
          return CompletableFuture.completedFuture(bytes(offset, length));
        });
  }

  private static byte[] bytes(long offset, int length) {
    byte[] bytes = new byte[length];
    for (int i = 0; i < length; i++) {
      bytes[i] = (byte) Long.hashCode((offset + i) * 0x9e3779b97f4a7c15L);
    }
    return bytes;
  }

  private void read(BlockReadAhead disk, long offset, int length) throws IOException {
    int before = requests.size();
    byte[] read = new byte[length];
    disk.read(offset, read, 0, length);
    assertThat(Arrays.mismatch(read, bytes(offset, length))).isEqualTo(-1);
    roundTrips += requests.size() > before && requests.get(before) < offset + length ? 1 : 0;
  }

  @Test
  void readsWithoutNeighborsMoveLittleData() throws IOException {
    BlockReadAhead disk = disk(6000L * MIB);
    for (int i = 0; i < 100; i++) {
      read(disk, random.nextLong(6000) * MIB, 4096);
    }
    assertThat(fetchedBytes).isLessThanOrEqualTo(30 * MIB);
  }

  @Test
  void clusteredReadsTakeFewRoundTrips() throws IOException {
    int size = 64 * MIB + 512;
    BlockReadAhead disk = disk(size);
    for (int i = 0; i < 1000; i++) {
      int length = 1 + random.nextInt(1 << 16);
      read(disk, i / 64 * 7 % 16 * 4 * MIB + random.nextInt(4 * MIB - length), length);
    }
    read(disk, size - 1, 1);
    assertThat(roundTrips).isLessThan(50);
    assertThat(fetchedBytes).isLessThanOrEqualTo(size);
  }

  @Test
  void aLongJobTakesAboutOneRequestForEachArea() throws IOException {
    BlockReadAhead disk = disk(400L * MIB);
    for (long area = 0; area < 100; area++) {
      read(disk, (4 * area + 1) * MIB, MIB / 2);
    }
    assertThat(requests).hasSizeLessThan(180);
  }

  @Test
  void aSequentialReaderSoonStopsWaiting() throws IOException {
    BlockReadAhead disk = disk(6000L * MIB);
    for (int offset = 0; offset < 32 * MIB; offset += 128 << 10) {
      read(disk, offset, 128 << 10);
    }
    assertThat(roundTrips).isLessThanOrEqualTo(3);
    assertThat(fetchedBytes).isLessThanOrEqualTo(44 * MIB);
  }
}
