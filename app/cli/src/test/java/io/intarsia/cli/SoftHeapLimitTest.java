package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.command.table.CommandType;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SoftHeapLimitTest {
  @Test
  void garbageDoesNotStayInALargeHeap() throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home", ""), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-Xmx2g",
                "-Xmn24m",
                "-cp",
                System.getProperty("java.class.path", ""),
                Churn.class.getName())
            .start();
    try {
      assertThat(process.waitFor(5, TimeUnit.MINUTES)).as("the garbage was collected").isTrue();
      assertThat(process.exitValue()).isZero();
    } finally {
      process.destroyForcibly();
    }
  }

  /** Passes 256 MiB through a cache of 32 MiB, and exits once the evicted entries are collected. */
  static final class Churn {
    private Churn() {}

    public static void main(String[] args) throws InterruptedException {
      SoftHeapLimit.start();
      SoftHeapLimit.setFloor(CommandType.CHECKIN.profile);
      ArrayDeque<byte[]> cache = new ArrayDeque<>();
      for (int i = 0; i < 4096; i++) {
        cache.add(new byte[64 << 10]);
        if (cache.size() > 512) {
          cache.remove();
        }
      }
      while (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory() > 160 << 20) {
        Thread.sleep(10);
      }
    }
  }
}
