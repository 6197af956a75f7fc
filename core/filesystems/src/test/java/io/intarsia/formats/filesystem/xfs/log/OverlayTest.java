package io.intarsia.formats.filesystem.xfs.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.OverlaySource;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OverlayTest {
  private static final long PAGE = 4096;

  private final ReplayLimits limits = new ReplayLimits("disk");

  /** A large disk in which every byte is 1. */
  private static final class Ones implements ByteSource {
    private final List<Long> reads = new ArrayList<>();

    @Override
    public long size() {
      return 1L << 40;
    }

    @Override
    public String description() {
      return "disk";
    }

    @Override
    public void read(long offset, byte[] target, int at, int length) {
      reads.add(offset);
      Arrays.fill(target, at, at + length, (byte) 1);
    }

    @Override
    public void close() {}
  }

  /** Each write spans two pages. They total 160 MiB, and more than 8 MiB when compressed. */
  @Test
  void keepsChangesThatOutgrowTheHeap() throws IOException {
    int writes = 20_480;
    try (Overlay overlay = new Overlay(new Ones(), limits)) {
      for (int i = 0; i < writes; i++) {
        overlay.write(offset(i), bytes(i), 0, 512);
      }
      assertThat(overlay.read(offset(1), 512)).isEqualTo(bytes(1));
      overlay.write(offset(0) - 1, new byte[] {7}, 0, 1);
      overlay.write(offset(5000) - 1, new byte[] {8}, 0, 1); // a compressed page
      OverlaySource replayed = overlay.finish();
      for (int i = 0; i < writes; i += 7) {
        assertThat(replayed.read(offset(i), 512)).isEqualTo(bytes(i));
      }
      assertThat(replayed.read(offset(0) - 2, 2)).containsExactly(1, 7);
      assertThat(replayed.read(offset(5000) - 2, 2)).containsExactly(1, 8);
      assertThat(replayed.nextReplaced(2)).isEqualTo(3);
    }
  }

  @Test
  void theLengthOfTheLogBoundsTheWork() throws IOException {
    limits.load(256 << 20);
    limits.allow(128);
    try (Overlay overlay = new Overlay(new Ones(), limits)) {
      overlay.write(offset(0), bytes(0), 0, 512);
      assertThatThrownBy(() -> overlay.write(offset(1), bytes(1), 0, 512))
          .hasMessageContaining("far exceed the size of the log");
    }
  }

  @Test
  void readsExpectedPagesOnceAndInDiskOrder() throws IOException {
    Ones disk = new Ones();
    try (Overlay overlay = new Overlay(disk, limits)) {
      for (long page : new long[] {7, 2, -1, 5, 7}) {
        overlay.expect(page * PAGE, 512);
      }
      overlay.forget(5 * PAGE, PAGE);
      overlay.readAhead();
      overlay.write(7 * PAGE, new byte[] {9}, 0, 1);
      assertThat(overlay.read(7 * PAGE, 2)).containsExactly(9, 1);
      assertThat(overlay.read(2 * PAGE, 1)).containsExactly(1);
      assertThat(overlay.finish().nextReplaced(0)).isEqualTo(7);
      assertThat(disk.reads).containsExactly(2 * PAGE, 7 * PAGE);
    }
  }

  private static long offset(int write) {
    return (3L * write + 1) * PAGE - 100;
  }

  private static byte[] bytes(int write) {
    byte[] bytes = new byte[512];
    new SplittableRandom(write).nextBytes(bytes);
    return bytes;
  }
}
