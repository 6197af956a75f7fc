package io.intarsia.bytes.file;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

class EarlyWritebackTest {
  /** FUSE drivers, and disks whose flush fails, report an error to only one sync. */
  @Test
  void reportsTheFailureOfABackgroundSync() throws InterruptedException {
    IOException failure = new IOException("Input/output error");
    CountDownLatch called = new CountDownLatch(1);
    try (EarlyWriteback writeback =
        new EarlyWriteback(
            Path.of("file"),
            () -> {
              called.countDown();
              throw failure;
            })) {
      called.await();
      assertThatThrownBy(writeback::finish).isSameAs(failure);
    }
  }
}
