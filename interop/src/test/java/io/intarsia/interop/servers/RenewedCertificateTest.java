package io.intarsia.interop.servers;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Tool;
import io.intarsia.nbd.TlsIdentity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import javax.net.ssl.SSLServerSocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the certificate of a running server, as certbot does. OpenSSL is the client. */
class RenewedCertificateTest {
  @TempDir private Path directory;

  @Test
  void servesRenewedCertificateOnceItsKeyIsInstalled() throws IOException {
    for (String name : List.of("first", "second")) {
      Tool.script(
          directory,
          "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 9"
              + " -subj /CN=NAME -keyout NAME.key -out NAME.pem".replace("NAME", name));
    }
    replace("first.pem", "shown.pem");
    replace("first.key", "shown.key");
    List<String> notes = new ArrayList<>();
    TlsIdentity identity =
        TlsIdentity.load(
            directory.resolve("shown.pem"), directory.resolve("shown.key"), null, notes::add);
    try (SSLServerSocket server =
        (SSLServerSocket)
            identity
                .context()
                .getServerSocketFactory()
                .createServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      assertThat(handshakeOutput(server)).containsPattern("CN ?= ?first");
      replace("second.pem", "shown.pem");
      assertThat(handshakeOutput(server)).containsPattern("CN ?= ?first");
      assertThat(notes).singleElement().asString().contains("does not match the certificate");
      replace("second.key", "shown.key");
      assertThat(handshakeOutput(server)).containsPattern("CN ?= ?second");
    }
  }

  private void replace(String source, String file) throws IOException {
    Files.move(
        directory.resolve(source), directory.resolve(file), StandardCopyOption.REPLACE_EXISTING);
  }

  private static String handshakeOutput(SSLServerSocket server) {
    FutureTask<Integer> answer =
        new FutureTask<>(() -> {
          try (Socket client = server.accept()) {
            return client.getInputStream().read();
          }
        });
    Thread.ofPlatform().daemon().start(answer);
    return Tool.upTo(1, "openssl", "s_client", "-connect", "127.0.0.1:" + server.getLocalPort())
        .text();
  }
}
