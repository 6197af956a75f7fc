package io.intarsia.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.command.notify.Alert;
import io.intarsia.command.notify.Mail;
import io.intarsia.command.notify.Message;
import io.intarsia.remote.client.OutboundConnections;
import jakarta.mail.Session;
import jakarta.mail.internet.MimeMessage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.subethamail.smtp.auth.EasyAuthenticationHandlerFactory;
import org.subethamail.smtp.server.SMTPServer;

/** E-mail as a mail server receives it. */
class MailTest {
  private static final Message MESSAGE =
      new Message(
          List.of(
              new Alert(
                  Alert.Kind.BACKUP,
                  "1",
                  "Büro\r\n.\r\nBcc: x",
                  "has no good backup.",
                  List.of(),
                  "intarsia backup")),
          "https://images.example.org",
          Set.of());

  @TempDir static Path home = Path.of("");
  private static TlsFiles tls;

  private final List<byte[]> received = new CopyOnWriteArrayList<>();
  private final List<String> logins = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void createCertificate() throws Exception {
    tls = TlsFiles.make(home, "ip:127.0.0.1");
  }

  /**
   * @param offered {@code none}, {@code starttls} or {@code smtps}
   */
  private void send(String offered, String address, boolean isTrusted) throws IOException {
    SMTPServer.Builder builder =
        SMTPServer.port(0)
            .bindAddress(InetAddress.getLoopbackAddress())
            .authenticationHandlerFactory(
                new EasyAuthenticationHandlerFactory(
                    (user, password, _) -> logins.add(user + " " + password)))
            .messageHandler((_, _, _, data) -> received.add(data));
    if (offered.equals("starttls")) {
      builder.enableTLS().requireTLS().startTlsSocketFactory(tls.server());
    } else if (offered.equals("smtps")) {
      builder.serverSocketFactory(tls.server());
    }
    SMTPServer server = builder.build();
    server.start();
    try {
      Mail.of(
              List.of("ops@example.org"),
              "library@example.org",
              address + ":" + server.getPortAllocated(),
              address.contains("@") ? "secret" : null)
          .send(
              MESSAGE,
              new OutboundConnections(
                  isTrusted ? Map.of("SSL_CERT_FILE", tls.certificate().toString()) : Map.of()));
    } finally {
      server.stop();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "none, smtp://127.0.0.1, false",
    "starttls, smtp://127.0.0.1, false",
    "starttls, smtp://me%40example.org@127.0.0.1, true",
    "smtps, smtps://me%40example.org@127.0.0.1, true"
  })
  void deliversAPlainTextMessage(String offered, String address, boolean hasLogin)
      throws Exception {
    send(offered, address, hasLogin);
    assertThat(logins).isEqualTo(hasLogin ? List.of("me@example.org secret") : List.of());
    assertThat(received).hasSize(1);
    MimeMessage mail =
        new MimeMessage(
            Session.getInstance(new Properties()), new ByteArrayInputStream(received.getFirst()));
    assertThat(mail.getSentDate()).isNotNull();
    assertThat(mail.getSubject()).isEqualTo("Intarsia: 1 VM has a backup problem");
    assertThat(mail.getContent().toString())
        .contains("- Büro; .; Bcc: x has no good backup.", "https://images.example.org/");
  }

  @ParameterizedTest
  @CsvSource({
    "none, smtp://me@127.0.0.1, true, STARTTLS",
    "starttls, smtp://me@127.0.0.1, false, SSL_CERT_FILE",
    "starttls, smtp://me@localhost, true, localhost",
    "smtps, smtps://me@127.0.0.1, false, update-ca-certificates"
  })
  void sendsThePasswordOnlyOverVerifiedTls(
      String offered, String address, boolean isTrusted, String reason) {
    assertThatThrownBy(() -> send(offered, address, isTrusted)).hasMessageContaining(reason);
    assertThat(logins).isEmpty();
  }
}
