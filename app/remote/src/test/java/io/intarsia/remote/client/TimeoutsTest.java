package io.intarsia.remote.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.library.Library;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Servers that hang in different ways. Only the timeout that a test is about is short. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class TimeoutsTest {
  private static final Duration SHORT = Duration.ofMillis(300);
  private static final Duration LONG = Duration.ofMinutes(10);

  private static final String RESULT = "{\"result\":4096}\n";

  private final Queue<AutoCloseable> open = new ConcurrentLinkedQueue<>();
  @TempDir private Path directory;

  @FunctionalInterface
  private interface Script {
    void answer(String requestLine, SocketChannel client) throws IOException, InterruptedException;
  }

  @AfterEach
  void close() throws Exception {
    for (AutoCloseable each : open) {
      each.close();
    }
  }

  private ServerAccess unix(Script script) throws IOException {
    Path socket = directory.resolve("s");
    serve(
        ServerSocketChannel.open(StandardProtocolFamily.UNIX)
            .bind(UnixDomainSocketAddress.of(socket)),
        script);
    return ServerAccess.ofSocket(socket);
  }

  private ServerAccess http(Script script) throws IOException {
    ServerSocketChannel server =
        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    serve(server, script);
    return access("http://localhost:" + server.socket().getLocalPort());
  }

  private static ServerAccess ssh(String command) throws IOException {
    return access("ssh://far/store").through(Map.of("INTARSIA_SSH_COMMAND", command + "; :"));
  }

  private static ServerAccess access(String url) throws IOException {
    ServerAddress address = Objects.requireNonNull(ServerAddress.parse(url));
    return new ServerAccess(address, null, null, false, null, null);
  }

  private void serve(ServerSocketChannel server, Script script) {
    open.add(server);
    Thread.ofPlatform().daemon().start(() -> accept(server, script));
  }

  private void accept(ServerSocketChannel server, Script script) {
    try {
      SocketChannel client = server.accept();
      open.add(client);
      Thread.ofPlatform().daemon().start(() -> accept(server, script));
      InputStream in = Channels.newInputStream(client);
      script.answer(ResponseHead.line(in), client);
    } catch (IOException | InterruptedException e) {
      // The test is over.
    }
  }

  private static void respond(SocketChannel client, String headers, String body)
      throws IOException {
    String response =
        "HTTP/1.1 200 OK\r\nIntarsia-Protocol: 2\r\nConnection: close\r\n%sContent-Length: %d\r\n\r\n%s"
            .formatted(headers, body.length(), body);
    client.write(ByteBuffer.wrap(response.getBytes(StandardCharsets.US_ASCII)));
  }

  private Library connect(ServerAccess access, Timeouts timeouts) {
    Library library = RemoteLibrary.open(access, timeouts);
    open.add(library);
    return library;
  }

  private static void upload(Library library) throws IOException {
    byte[] data = new byte[16 << 20];
    new Random(1).nextBytes(data);
    LibraryServices.of(library).transfer().put(List.of(), new ByteArrayInputStream(data));
  }

  @Test
  void uploadToAStoppedServerTimesOut() throws Exception {
    Library library = connect(unix((_, _) -> {}), new Timeouts(LONG, SHORT, SHORT, LONG));

    assertThatThrownBy(() -> upload(library)).hasMessageContaining("has made no progress");
  }

  @Test
  void callToASilentHttpServerTimesOut() throws Exception {
    Library library = connect(http((_, _) -> {}), new Timeouts(SHORT, LONG, SHORT, LONG));

    assertThatThrownBy(library::chunkSize)
        .isExactlyInstanceOf(LibraryException.class)
        .hasMessageContaining("has not responded");
  }

  @Test
  void aSilentHttpConnectionIsReplaced() throws Exception {
    AtomicInteger requests = new AtomicInteger();
    Script ignoresTheSecond =
        (_, client) -> {
          if (requests.incrementAndGet() != 2) {
            respond(client, "Intarsia-Turn: ENDED\r\n", RESULT);
          }
        };
    Library library = connect(http(ignoresTheSecond), new Timeouts(SHORT, LONG, LONG, LONG));

    assertThat(List.of(library.chunkSize(), library.chunkSize())).containsOnly(4096);
  }

  @Test
  void emptyResponsesDoNotCountAsProgress() throws Exception {
    Script hungDisk = (_, client) -> respond(client, "Intarsia-Turn: OPEN\r\n", "");
    Library library = connect(http(hungDisk), new Timeouts(LONG, SHORT, LONG, LONG));

    assertThatThrownBy(library::chunkSize).hasMessageContaining("has made no progress");
  }

  @Test
  void callOnASilentSocketTimesOut() throws Exception {
    Library library = connect(unix((_, _) -> {}), new Timeouts(LONG, SHORT, LONG, LONG));
    assertThatThrownBy(library::chunkSize).hasMessageContaining("has made no progress");
  }

  @Test
  void hungSshLoginTimesOut() throws Exception {
    Library library = connect(ssh("sleep 600"), new Timeouts(LONG, SHORT, LONG, LONG));

    assertThatThrownBy(library::chunkSize).hasMessageContaining("the login did not complete");
  }

  @Test
  void uploadOverASilentSshConnectionTimesOut() throws Exception {
    Library library =
        connect(ssh("echo intarsia-ssh 1; sleep 600"), new Timeouts(SHORT, LONG, LONG, LONG));

    assertThatThrownBy(() -> upload(library)).hasMessage("the SSH connection was lost");
  }

  @Test
  void aRefusedLoginShowsWhatTheRemoteSidePrinted() throws Exception {
    Library library = connect(ssh("echo This account is not available."), Timeouts.DEFAULT);

    assertThatThrownBy(library::chunkSize)
        .hasMessageContaining("printed 'This account is not available.'");
  }
}
