package io.intarsia.store.blob;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

class WriteBehindTest {
  private final Semaphore disk = new Semaphore(0);
  private final List<String> written = new ArrayList<>();

  @Test
  void acceptsWritesWhileTheDiskIsBusy() throws IOException {
    try (WriteBehind writes = new WriteBehind()) {
      writes.submit(disk::acquireUninterruptibly);
      writes.submit(() -> written.add("first"));
      writes.submit(() -> written.add("second"));
      disk.release();
      writes.finish();
      assertThat(written).containsExactly("first", "second");
    }
  }

  @Test
  void keepsReportingAFailedWrite() throws IOException {
    IOException full = new IOException("No space left on device");
    try (WriteBehind writes = new WriteBehind()) {
      writes.submit(() -> {
        disk.acquireUninterruptibly();
        throw full;
      });
      writes.submit(() -> written.add("queued"));
      disk.release();
      assertThatThrownBy(writes::finish).isSameAs(full);
      assertThatThrownBy(() -> writes.submit(() -> written.add("late"))).isSameAs(full);
      assertThatThrownBy(writes::finish).isSameAs(full);
    }
    assertThat(written).isEmpty();
  }
}
