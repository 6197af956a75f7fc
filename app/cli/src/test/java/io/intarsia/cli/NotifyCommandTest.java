package io.intarsia.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.remote.client.OutwardConnections;
import io.intarsia.server.notify.Notifications;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NotifyCommandTest {
  @TempDir Path home;

  private String sender() throws IOException {
    try (Library library = Libraries.open(home.resolve(".intarsia"))) {
      Notifications notifications = new Notifications(library, new OutwardConnections(Map.of()));
      return Objects.requireNonNull(notifications.settings().mail()).from();
    }
  }

  @Test
  void theSenderFollowsTheFirstRecipientUnlessItWasChosen() throws IOException {
    Run.good(home, "init");
    Run.good(home, "notify", "--mail", "old@example.org", "--smtp", "smtp://127.0.0.1");
    Run.good(home, "notify", "--mail", "new@example.org");
    assertThat(sender()).isEqualTo("new@example.org");
    Run.good(home, "notify", "--from", "chosen@example.org");
    Run.good(home, "notify", "--mail", "third@example.org");
    assertThat(sender()).isEqualTo("chosen@example.org");
  }
}
