package io.intarsia.cli.command.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.command.notify.Mail;
import io.intarsia.command.notify.NotifySettings;
import io.intarsia.library.Libraries;
import io.intarsia.library.LocalServices;
import io.intarsia.library.rights.Principal;
import io.intarsia.remote.client.OutboundConnections;
import io.intarsia.server.notify.Notifications;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NotifyCommandTest {
  @TempDir Path home;

  private String sender() throws IOException {
    try (LocalServices library = LocalServices.of(Libraries.open(home.resolve(".intarsia")))) {
      Notifications notifications = new Notifications(library, new OutboundConnections(Map.of()));
      return Objects.requireNonNull(notifications.settings().mail()).from();
    }
  }

  @Test
  void senderDefaultsToTheFirstRecipient() throws IOException {
    Run.good(home, "init");
    Run.good(home, "notify", "--mail", "old@example.org", "--smtp", "smtp://127.0.0.1");
    Run.good(home, "notify", "--mail", "new@example.org");
    assertThat(sender()).isEqualTo("new@example.org");
    Run.good(home, "notify", "--from", "chosen@example.org");
    Run.good(home, "notify", "--mail", "third@example.org");
    assertThat(sender()).isEqualTo("chosen@example.org");
  }

  @Test
  void formHidesSavedSecretsAndReusesThemOnlyForTheSameServer() throws Exception {
    try (LocalServices library =
            LocalServices.of(Libraries.create(home.resolve(".intarsia"), 1 << 16));
        PageVisitor root = new PageVisitor(library, new Principal("root.test"))) {
      Notifications notifications = new Notifications(library, new OutboundConnections(Map.of()));
      String mail = "to=a@example.org%0D%0A+b@example.org%0D%0A&smtp=smtp://me@127.0.0.1:1";
      root.post("/notifications", mail + "&password=hunter2&webhook=http://127.0.0.1:1/hunter2");
      NotifySettings saved = notifications.settings();
      assertThat(saved.mail())
          .isEqualTo(
              new Mail(
                  List.of("a@example.org", "b@example.org"),
                  "a@example.org",
                  "smtp://me@127.0.0.1:1",
                  "hunter2"));
      assertThat(root.page("/notifications")).contains("b@example.org").doesNotContain("hunter2");
      assertThat(root.post("/notifications", mail)).isEqualTo("/notifications");
      assertThat(root.post("/notifications", mail + "2"))
          .contains("the SMTP user needs a password", "value=\"smtp://me@127.0.0.1:12\"")
          .doesNotContain("--smtp");
      assertThat(root.post("/notifications", mail + "&webhook=ftp://127.0.0.1/hunter2"))
          .contains("invalid URL", "value=\"ftp://127.0.0.1/hunter2\"")
          .containsOnlyOnce("hunter2");
      assertThat(notifications.settings()).isEqualTo(saved);
      String fields = "to=a@example.org&smtp=127.0.0.1&user=me@example.org&port=465";
      assertThat(root.post("/notifications", fields + "&webhook=http://127.0.0.1:1/new"))
          .contains("needs a password", "value=\"http://127.0.0.1:1/new\"", "value=\"465\"");
      root.post("/notifications", fields + "&password=hunter2");
      assertThat(root.page("/notifications"))
          .contains("smtps://me%40example.org@127.0.0.1:465", "value=\"me@example.org\"");
      assertThat(root.post("/notifications", fields + "&tls=yes")).isEqualTo("/notifications");
      root.post("/notifications", "to=a@example.org&smtp=127.0.0.1:2525");
      assertThat(root.page("/notifications")).contains("smtp://127.0.0.1:2525");
      root.post("/notifications", "remove-webhook=yes");
      assertThat(notifications.settings().channels()).isEmpty();
    }
  }
}
