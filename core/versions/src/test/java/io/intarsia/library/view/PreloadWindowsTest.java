package io.intarsia.library.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.DiskCopy;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PreloadWindowsTest {
  private static final long MIB = 1 << 20;
  private static final long SIZE = 4096 * MIB;

  private record Window(long from, long to) {}

  private final BlockingQueue<Window> fetched = new LinkedBlockingQueue<>();
  private final PreloadWindows windows =
      new PreloadWindows(SIZE, () -> 256 * MIB, (from, to, _) -> fetched.add(new Window(from, to)));

  private Window next() throws InterruptedException {
    return Objects.requireNonNull(fetched.poll(1, TimeUnit.MINUTES));
  }

  /** Each connection of nbdcopy takes 128 MiB at a time. */
  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  void coversACopyWithFewWindows(int connections) throws InterruptedException {
    DiskCopy copy = new DiskCopy();
    for (long round = 0; round < SIZE; round += connections * 128L * MIB) {
      for (int i = 0; i < 128 * connections; i++) {
        windows.copies(round + (i % connections * 128L + i / connections) * MIB, MIB, copy);
      }
    }
    int count = 0;
    long bytes = 0;
    for (long end = 0; end < SIZE; count++) {
      Window window = next();
      bytes += window.to - window.from;
      end = window.to;
    }
    assertThat(bytes).isEqualTo(SIZE);
    assertThat(count).isBetween(16, 26);
  }

  @Test
  void fetchesNothingForAGuestsShortFiles() throws InterruptedException {
    for (long file = 0; file < 10; file++) {
      windows.streams(file * 200 * MIB, 30 * MIB);
    }
    for (long at = 3200; at < 3264; at++) {
      windows.streams(at * MIB, MIB);
    }
    assertThat(next()).isEqualTo(new Window(3248 * MIB, 3280 * MIB));
  }
}
