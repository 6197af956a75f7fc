package io.intarsia.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.file.CacheTag;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.remote.account.Account;
import io.intarsia.remote.account.AccountService;
import io.intarsia.remote.account.TokenRequest;
import io.intarsia.remote.account.TokenRights;
import io.intarsia.remote.client.OutboundConnections;
import io.intarsia.remote.client.RemoteLibrary;
import io.intarsia.remote.client.Retries;
import io.intarsia.remote.client.ServerAccess;
import io.intarsia.remote.client.ServerAddress;
import io.intarsia.remote.client.WebProxy;
import io.intarsia.remote.user.Accounts;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Remote access over TCP and TLS, including proxies and other servers at the same address. */
@Tag("slow")
class NetworkTest {
  private static final int SIZE = 3 << 20;
  private static String token = "";

  @TempDir static Path directory = Path.of("");
  private static final List<String> LOG = new CopyOnWriteArrayList<>();
  private static TlsFiles tls;
  private static LocalServices local;
  private static LibraryServer server;

  @BeforeAll
  static void start() throws Exception {
    tls = TlsFiles.make(directory, "ip:127.0.0.1");
    local = LocalServices.of(Libraries.create(directory.resolve("store"), 1 << 16));
    try (AccountService accounts = Accounts.of(local)) {
      accounts.addAccount(new Account("anna", Set.of(), true), null);
      token =
          accounts
              .createToken(new TokenRequest("anna", "", TokenRights.ALL, Set.of(), null))
              .secret();
    }
    server = start(tls);
  }

  private static LibraryServer start(@Nullable TlsFiles identity) throws IOException {
    return LibraryServer.start(
        local,
        new ServerSettings(
            null,
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            identity == null ? null : identity.server(),
            null,
            List.of()),
        _ -> null,
        LOG::add,
        null);
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
    local.close();
    assertThat(LOG).isEmpty();
  }

  private static ServerAccess access(String url, @Nullable String token, @Nullable Path authorities)
      throws IOException {
    return new ServerAccess(
        Objects.requireNonNull(ServerAddress.parse(url)),
        token,
        authorities,
        false,
        directory.resolve("scratch"),
        null);
  }

  private static String url() {
    return "https://127.0.0.1:" + server.port();
  }

  private static Library remote() throws IOException {
    return RemoteLibrary.open(access(url(), token, tls.certificate()));
  }

  @Test
  void roundTripsADiskOverTls() throws Exception {
    byte[] bytes = new byte[SIZE];
    new Random(1).nextBytes(bytes);
    Path disk = Files.write(directory.resolve("disk"), bytes);
    Path copy = directory.resolve("copy");
    try (Library remote = remote()) {
      remote.checkIn(CheckInRequest.of(disk, "disk"), Progress.none());
      remote.checkOut(
          CheckOutRequest.builder(ImageReference.parse("disk")).file(copy).build(),
          OutputStream.nullOutputStream(),
          Progress.none());
    }
    assertThat(Files.readAllBytes(copy)).isEqualTo(bytes);
  }

  /** Both the upload and the download survive dropped connections. */
  @Test
  void reconnectsAfterDroppedConnections() throws Exception {
    long seed = Long.getLong("intarsia.seed", 1);
    byte[] bytes = new byte[5 * SIZE];
    new Random(seed).nextBytes(bytes);
    Path disk = Files.write(directory.resolve("long"), bytes);
    ImageReference image = ImageReference.parse("long");
    try (BreakingProxy proxy = new BreakingProxy(server.port(), seed, 3);
        Library remote = through(proxy)) {
      remote.checkIn(CheckInRequest.of(disk, "long"), Progress.none());
    }
    assertThat(local.versions("long")).hasSize(1);
    assertThat(directory.resolve("scratch").toFile().list()).containsExactly(CacheTag.NAME);
    try (BreakingProxy proxy = new BreakingProxy(server.port(), seed, 3);
        Library remote = through(proxy);
        ByteSource open = Retries.whileBroken(() -> remote.openDisk(image, 0))) {
      assertThat(open.read(0, bytes.length)).as("-Dintarsia.seed=" + seed).isEqualTo(bytes);
      assertThat(proxy.remainingBreaks()).isNotPositive();
    }
  }

  /** The upload and the download both pass through a buffering proxy. */
  @Test
  void replaysLostResponsesWithoutRepeatingOperations() throws Exception {
    byte[] bytes = new byte[SIZE];
    new Random(2).nextBytes(bytes);
    Path disk = Files.write(directory.resolve("kept"), bytes);
    try (LibraryServer plain = start(null);
        WholeMessagesProxy proxy = new WholeMessagesProxy(plain.port());
        Library remote =
            RemoteLibrary.open(
                new ServerAccess(
                    Objects.requireNonNull(ServerAddress.parse("http://127.0.0.1:" + proxy.port())),
                    token,
                    null,
                    false,
                    null,
                    null))) {
      remote.list();
      remote.checkIn(CheckInRequest.of(disk, "kept"), Progress.none());
      remote.rename("kept", "renamed");
      try (ByteSource open = remote.openDisk(ImageReference.parse("renamed"), 0)) {
        assertThat(open.read(0, SIZE)).isEqualTo(bytes);
      }
      assertThat(proxy.requests()).isGreaterThan(SIZE >> 20);
    }
    assertThat(local.versions("renamed")).hasSize(1);
  }

  private static Library through(BreakingProxy proxy) throws IOException {
    return RemoteLibrary.open(
        access("https://127.0.0.1:" + proxy.port(), token, tls.certificate()));
  }

  @Test
  void rejectsBadTokensAndUntrustedConnections() throws Exception {
    assertFails(access(url(), "wrong", tls.certificate()), "is not valid");
    assertFails(access(url(), null, tls.certificate()), "intarsia login " + url());
    assertFails(access(url(), token, null), "set SSL_CERT_FILE to a file");
    assertFails(access(url().replace("https", "http"), token, null), "try https://");
    // an address of this machine that is not a loopback address
    assertFails(access("http://0.0.0.0:" + server.port(), token, null), "unencrypted");
    TlsFiles other = TlsFiles.make(directory, "dns:elsewhere");
    try (LibraryServer elsewhere = start(other)) {
      assertFails(
          access("https://127.0.0.1:" + elsewhere.port(), token, other.certificate()),
          "does not match the host name");
    }
  }

  /** Corporate networks may allow outbound connections only through a proxy. */
  @Test
  void tunnelsThroughAnAuthenticatingProxy() throws Exception {
    ServerAddress address = Objects.requireNonNull(ServerAddress.parse(url()));
    try (TunnelProxy tunnel = new TunnelProxy("anna:secret")) {
      for (String login : new String[] {"anna:secret", "anna:other"}) {
        ServerAccess access =
            new ServerAccess(
                address,
                token,
                tls.certificate(),
                false,
                null,
                new WebProxy("127.0.0.1", tunnel.port(), login));
        if (login.endsWith("secret")) {
          try (Library remote = RemoteLibrary.open(access)) {
            assertThat(remote.list()).isNotNull();
          }
        } else {
          assertFails(access, "did not open a tunnel to " + url() + " (HTTP 407)");
        }
      }
      assertThat(tunnel.requestLines())
          .containsOnly("CONNECT 127.0.0.1:" + server.port() + " HTTP/1.1");
    }
  }

  @Test
  void outboundConnectionsTrustSslCertFile() throws Exception {
    URL health = URI.create(url() + "/health").toURL();
    Map<String, String> environment = Map.of("SSL_CERT_FILE", tls.certificate().toString());
    assertThat(new OutboundConnections(environment).get(health, Map.of()).getResponseCode())
        .isEqualTo(200);
    assertThatThrownBy(
            () -> new OutboundConnections(Map.of()).get(health, Map.of()).getResponseCode())
        .isInstanceOfSatisfying(
            SSLException.class,
            e -> assertThat(OutboundConnections.reason(health, e)).contains("set SSL_CERT_FILE"));
    Path missing = directory.resolve("missing.pem");
    assertFails(access(url(), token, missing), missing + " (SSL_CERT_FILE)");
  }

  private static void assertFails(ServerAccess access, String message) throws IOException {
    try (Library remote = RemoteLibrary.open(access)) {
      assertThatThrownBy(remote::list)
          .isInstanceOf(LibraryException.class)
          .hasMessageContaining(message)
          .hasMessageNotContaining("\n");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "200 OK|Content-Type: text/html; is not an Intarsia server (HTTP 200)",
        "302 Found|Location: https://new.example.org/; redirects to https://new.example.org/",
        "413 Content Too Large|Content-Type: text/html; client_max_body_size",
        "502 Bad Gateway|Content-Type: text/html; the server behind the proxy is not responding",
        "504 Gateway Timeout|Content-Type: text/html; proxy_read_timeout in nginx",
        "408 Request Timeout|Content-Type: text/html; client_body_timeout in nginx",
        "200 OK|Intarsia-Protocol: 99; upgrade this client",
        "200 OK|Intarsia-Protocol: 1; upgrade the server",
        "404 Not Found|Content-Type: text/html; upgrade the server, or check the URL",
        "404 Not Found|Content-Type: application/json; upgrade the server, or check the URL",
      })
  void explainsResponsesFromOtherServersAndProxies(String headers, String message)
      throws Exception {
    try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread responder = Thread.startVirtualThread(() -> respond(other, headers));
      assertFails(access("http://127.0.0.1:" + other.getLocalPort(), token, null), message);
      responder.join();
    }
  }

  private static void respond(ServerSocket listener, String headers) {
    try (Socket client = listener.accept()) {
      client.getInputStream().read();
      client
          .getOutputStream()
          .write(
              ("HTTP/1.1 " + headers.replace("|", "\r\n") + "\r\nContent-Length: 2\r\n\r\n{}")
                  .getBytes(StandardCharsets.US_ASCII));
      client.getInputStream().readAllBytes();
    } catch (IOException e) {
      // the client went away
    }
  }

  @Test
  void honoursRetryAfter() throws Exception {
    try (ServerSocket busy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread responder =
          Thread.startVirtualThread(() -> {
            respond(busy, "503 Service Unavailable|Retry-After: 1");
            respond(busy, "200 OK|Intarsia-Protocol: 99");
          });
      long begin = System.nanoTime();
      assertFails(
          access("http://127.0.0.1:" + busy.getLocalPort(), token, null), "upgrade this client");
      assertThat(System.nanoTime() - begin).isGreaterThan(1_000_000_000L);
      responder.join();
    }
  }
}
