package io.intarsia.store.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalCoordinationTest {
  @TempDir Path store;

  /** A session file that no thread of this JVM holds, as another process leaves it. */
  private void foreignSession() throws IOException {
    Files.createDirectories(store.resolve("tmp"));
    Path sessions = Files.createDirectories(store.resolve("sessions"));
    try (FileChannel file =
        FileChannel.open(
            sessions.resolve(SessionFile.name(7)),
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE)) {
      file.write(ByteBuffer.wrap(SessionFile.encode(7, 1)));
    }
  }

  @Test
  void concurrentScansNeverReportDeadSessionAsLive() throws Exception {
    foreignSession();
    Callable<Boolean> scan =
        () -> {
          for (int i = 0; i < 500; i++) {
            Map<Long, Long> live = new LocalCoordination(store).live();
            if (!live.isEmpty()) {
              return false;
            }
          }
          return true;
        };
    List<Future<Boolean>> scans = new ArrayList<>();
    try (ExecutorService threads = Executors.newFixedThreadPool(4)) {
      for (int i = 0; i < 4; i++) {
        scans.add(threads.submit(scan));
      }
    }
    for (Future<Boolean> done : scans) {
      assertThat(done.get()).isTrue();
    }
  }

  @Test
  void theInventoryMarkerIsNotADeadSession() throws IOException {
    foreignSession();
    Path marker = Files.createFile(store.resolve(LocalCoordination.INVENTORY_MARKER));
    LocalCoordination coordination = new LocalCoordination(store);

    assertThat(coordination.sweep()).isEmpty();
    assertThat(marker).exists();
    assertThat(coordination.hasDeadSessions()).isFalse();
  }
}
