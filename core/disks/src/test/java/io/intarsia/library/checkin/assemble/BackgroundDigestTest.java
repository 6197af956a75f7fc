package io.intarsia.library.checkin.assemble;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.library.workspace.Threads;
import java.io.IOException;
import java.util.ArrayDeque;
import org.junit.jupiter.api.Test;

class BackgroundDigestTest {
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private final BackgroundDigest digest = new BackgroundDigest(MessageDigests.sha256(), tasks::add);

  @Test
  void runsPendingUpdatesInOrderInOneTask() throws IOException {
    digest.add(1, sha256 -> sha256.update((byte) 1));
    digest.add(1, sha256 -> sha256.update((byte) 2));
    assertThat(tasks).hasSize(1);
    tasks.remove().run();
    digest.add(1, sha256 -> sha256.update((byte) 3));
    tasks.remove().run();

    assertThat(Threads.await(digest.state()).digest())
        .isEqualTo(MessageDigests.sha256().digest(new byte[] {1, 2, 3}));
  }

  @Test
  void propagatesTheFailureOfAnUpdate() {
    IOException failure = new IOException("unreadable");
    digest.add(
        1,
        _ -> {
          throw failure;
        });
    digest.add(1, sha256 -> sha256.update((byte) 2));
    tasks.remove().run();

    assertThatThrownBy(() -> Threads.await(digest.state())).isSameAs(failure);
  }
}
