package io.intarsia.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.LocalServices;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenImage;
import io.intarsia.library.checkout.CheckOutRequest;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.error.NoSuchVersionException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.remote.client.ClientClones;
import io.intarsia.remote.client.RemoteLibrary;
import io.intarsia.remote.protocol.Operations;
import io.intarsia.server.user.LocalUsers;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A server on a real socket, with well-behaved and misbehaving clients. */
class LibraryServerTest {
  private static final int SIZE = 3 << 20;

  @TempDir static Path directory = Path.of("");
  private static final List<String> LOG = new CopyOnWriteArrayList<>();
  private static Path socket = Path.of("");
  private static LocalServices local;
  private static LibraryServer server;

  @BeforeAll
  static void start() throws IOException {
    socket = directory.resolve("socket");
    local = LocalServices.of(Libraries.create(directory.resolve("store"), 1 << 16));
    server =
        LibraryServer.start(
            local,
            ServerSettings.ofSocket(socket),
            new LocalUsers(Set.of(System.getProperty("user.name", ""))),
            LOG::add,
            null);
  }

  @AfterAll
  static void stop() throws IOException {
    server.close();
    local.close();
    assertThat(socket).doesNotExist();
    assertThat(LOG).isEmpty();
  }

  private Path disk(int seed) throws IOException {
    byte[] bytes = new byte[SIZE];
    new Random(seed).nextBytes(bytes);
    return Files.write(directory.resolve("disk" + seed), bytes);
  }

  @Test
  void reportsAnErrorOfTheStoreAsSuch() {
    IOException failure = new IOException("the catalog is unreadable");
    LocalServices broken =
        Operations.proxy(
            LocalServices.class,
            (_, method, arguments) -> {
              if (method.getName().equals("list")) {
                throw failure;
              }
              return method.invoke(local, arguments);
            });
    ServerSettings settings = ServerSettings.ofSocket(directory.resolve("other"));
    assertThatThrownBy(
            () -> LibraryServer.start(broken, settings, new LocalUsers(Set.of()), _ -> {}, null))
        .isSameAs(failure);
  }

  @Test
  void aClientWithClonesForwardsOtherCheckIns() throws IOException {
    try (Library client =
        ClientClones.of(RemoteLibrary.open(socket), directory.resolve("clones"), _ -> {})) {
      assertThat(
              client.checkIn(CheckInRequest.of(disk(77), "forwarded"), Progress.none()).version())
          .isOne();
    }
  }

  @Test
  void aRemoteLibraryCannotActAsAnotherUser() throws IOException {
    try (Library remote = RemoteLibrary.open(socket)) {
      assertThatThrownBy(() -> Libraries.forUser(remote, local.principal()))
          .isInstanceOf(UncheckedIOException.class)
          .hasMessageStartingWith("this operation needs direct access to the store");
    }
  }

  @Test
  void concurrentClientsRoundTripTheirDisks() throws Exception {
    try (ExecutorService users = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<byte[]>> copies = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        int seed = i;
        copies.add(
            users.submit(() -> {
              Library remote = RemoteLibrary.open(socket);
              Path disk = disk(seed);
              remote.checkIn(CheckInRequest.of(disk, "disk" + seed), Progress.none());
              ByteArrayOutputStream copy = new ByteArrayOutputStream();
              ImageReference image = ImageReference.parse("disk" + seed);
              remote.checkOut(
                  CheckOutRequest.builder(image).verify(true).build(), copy, Progress.none());
              return copy.toByteArray();
            }));
      }
      for (int i = 0; i < copies.size(); i++) {
        assertThat(copies.get(i).get()).isEqualTo(Files.readAllBytes(disk(i)));
      }
    }
  }

  @Test
  void propagatesLibraryExceptionsToTheClient() {
    Library remote = RemoteLibrary.open(socket);
    assertThatThrownBy(() -> remote.versions("nothing"))
        .isInstanceOf(NoSuchVersionException.class)
        .hasMessageContaining("there is no image 'nothing'");
    assertThatThrownBy(remote::rebuildCatalog)
        .isInstanceOf(LibraryException.class)
        .hasMessageContaining("needs direct access to the store");
  }

  /** An aborted upload leaves nothing behind, and the server serves the next client. */
  @Test
  void abortedUploadCreatesNoVersion() throws Exception {
    send(
        "POST /library/v2/checkin HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n",
        chunk("{\"call\":[{\"name\":\"half\",\"freeSpace\":\"KEEP\",\"index\":true}]}\n"),
        chunk("{\"file\":{\"id\":0,\"size\":1000000,\"description\":\"/etc/shadow\"}}\n"));
    Library remote = RemoteLibrary.open(socket);
    assertThatThrownBy(() ->
            remote.checkIn(
                new GivenImage(
                    new SequenceInputStream(
                        new ByteArrayInputStream(new byte[SIZE]),
                        new InputStream() {
                          @Override
                          public int read() throws IOException {
                            throw new IOException("the cable is out");
                          }

                          @Override
                          public int read(byte[] to, int offset, int length) throws IOException {
                            return read();
                          }
                        }),
                    null,
                    BackingFiles.none(""),
                    () -> {}),
                CheckInRequest.of(Path.of("x"), "broken").withoutPaths(),
                Progress.none()))
        .hasMessageContaining("the cable is out");
    remote.checkIn(CheckInRequest.of(disk(5), "whole"), Progress.none());
    assertThat(local.list()).extracting("name").contains("whole").doesNotContain("broken", "half");
    try (Stream<Path> left = Files.list(directory.resolve("store/tmp"))) {
      assertThat(left).isEmpty();
    }
  }

  /** The check-in completes even though its client pauses during the shutdown. */
  @Test
  void shutdownWaitsForRequestsInFlight() throws Exception {
    Path second = directory.resolve("second");
    LibraryServer stopping = startServer(second);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> shutdown = new CopyOnWriteArrayList<>();
      InputStream slow =
          new InputStream() {
            @Override
            public int read() throws IOException {
              return read(new byte[1], 0, 1);
            }

            @Override
            public int read(byte[] to, int offset, int length) throws IOException {
              shutdown.add(
                  threads.submit(() -> {
                    stopping.close();
                    return true;
                  }));
              try {
                Thread.sleep(2000);
              } catch (InterruptedException e) {
                throw new IOException(e);
              }
              return -1;
            }
          };
      RemoteLibrary.open(second)
          .checkIn(
              new GivenImage(
                  new SequenceInputStream(new ByteArrayInputStream(new byte[SIZE]), slow),
                  null,
                  BackingFiles.none(""),
                  () -> {}),
              CheckInRequest.of(Path.of("x"), "late").withoutPaths(),
              Progress.none());
      shutdown.getFirst().get();
    }
    assertThat(local.list()).extracting("name").contains("late");
    assertThat(second).doesNotExist();
  }

  @Test
  void limitsConnectionsPerUser() throws IOException {
    List<SocketChannel> open = new ArrayList<>();
    try {
      for (int i = 0; i < 150; i++) {
        open.add(SocketChannel.open(UnixDomainSocketAddress.of(socket)));
      }
      int refused = 0;
      for (SocketChannel client : open) {
        try {
          client.write(
              ByteBuffer.wrap(
                  "GET /health HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(StandardCharsets.US_ASCII)));
          refused += client.read(ByteBuffer.allocate(100)) < 0 ? 1 : 0;
        } catch (IOException e) {
          refused++;
        }
      }
      assertThat(refused).isBetween(25, 40);
    } finally {
      for (SocketChannel client : open) {
        client.close();
      }
    }
  }

  @Test
  void startsNoJobForAnUnknownImage() throws IOException {
    String headers = " HTTP/1.1\r\nHost: x\r\nPrefer: respond-async\r\nContent-Length: 0\r\n\r\n";
    assertThat(send("POST /api/images/nothing/1/reindex" + headers))
        .startsWith("HTTP/1.1 404")
        .contains("there is no image 'nothing'");
  }

  @Test
  void keepsTheConnectionAliveAfterRejectingABody() throws Exception {
    try (SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      client.write(text("PUT /api/nothing HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\n"));
      Thread.sleep(50); // let the server read the headers first
      client.write(text("12345GET /health HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"));
      byte[] responses = Channels.newInputStream(client).readAllBytes();
      assertThat(new String(responses, StandardCharsets.UTF_8))
          .startsWith("HTTP/1.1 404")
          .contains("HTTP/1.1 200");
    }
  }

  private static ByteBuffer text(String text) {
    return ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** VMs read their disks continuously, and resume with the next server. */
  @Test
  void openDisksDoNotDelayShutdown() throws Exception {
    Path third = directory.resolve("third");
    LibraryServer stopping = startServer(third);
    local.checkIn(CheckInRequest.of(disk(6), "machine"), Progress.none());
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
        ByteSource open = RemoteLibrary.open(third).openDisk(ImageReference.parse("machine"), 0)) {
      AtomicBoolean done = new AtomicBoolean();
      Future<byte[]> machine =
          threads.submit(() -> {
            while (!done.get()) {
              open.read(0, 4096);
            }
            return open.read(0, SIZE);
          });
      Future<?> shutdown =
          threads.submit(() -> {
            stopping.close();
            return true;
          });
      try {
        shutdown.get(20, TimeUnit.SECONDS);
        try (LibraryServer _ = startServer(third)) {
          done.set(true);
          assertThat(machine.get(20, TimeUnit.SECONDS)).isEqualTo(Files.readAllBytes(disk(6)));
        }
      } finally {
        threads.shutdownNow(); // otherwise a failure would wait for the reader forever
        done.set(true);
      }
    }
  }

  /** The server sees the same when it stops. A reader reconnects only if it gets no error. */
  @ParameterizedTest
  @ValueSource(strings = {"{\"read\":[0,0,1]}\n", "{\"read\":[0,"})
  void reportsNoErrorForADiskWhoseConnectionEnds(String lastRequest) throws IOException {
    local.checkIn(CheckInRequest.of(disk(6), "interrupted"), Progress.none());
    try (SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      client.write(
          text(
              "POST /library/v2/disk HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n"
                  + chunk("{\"call\":[\"interrupted\",0]}\n")
                  + chunk(lastRequest)));
      client.shutdownOutput();
      assertThat(Channels.newInputStream(client).readAllBytes())
          .asString(StandardCharsets.UTF_8)
          .contains("{\"file\":")
          .doesNotContain("{\"error\":");
    }
  }

  private static LibraryServer startServer(Path socket) throws IOException {
    return LibraryServer.start(
        local,
        ServerSettings.ofSocket(socket),
        new LocalUsers(Set.of(System.getProperty("user.name", ""))),
        LOG::add,
        null);
  }

  private static String chunk(String text) {
    return Integer.toHexString(text.length()) + "\r\n" + text + "\r\n";
  }

  /** Sends the texts, returns the start of the response, and disconnects. */
  private static String send(String... texts) throws IOException {
    return send(socket, texts);
  }

  private static String send(Path server, String... texts) throws IOException {
    try (SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(server))) {
      for (String text : texts) {
        client.write(text(text));
      }
      byte[] response = new byte[1 << 12];
      int length = Channels.newInputStream(client).read(response);
      return new String(response, 0, Math.max(0, length), StandardCharsets.UTF_8);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "GET /api/files?glob=--store=x&i; 200; []",
        "GET /api/images/web/2?store=/etc; 400; unknown parameter 'store'",
        "GET /api/images/-x/2; 400; invalid image name",
        "POST /api/live/%2Fsrv%2Fx?image=web; 400; invalid image name",
        "POST /api/live/%2Fsrv%2Fx/commit?image=web; 400; invalid image name",
        "GET /api/images/web/2/disks/0; 404; there is no image 'web'",
        "PATCH /api/images; 404; no such endpoint: PATCH /api/images",
        "GET /api/images/../x; 400; must not contain",
        "GET /images/web/1/files/%2e%2E/feed; 400; must not contain",
        "GET /health; 200; ok",
        "HEAD /health; 200; text/plain",
        "GET /metrics; 200; intarsia_versions",
        "GET /metrics; 200; intarsia_read_cache_errors_total",
        "GET /%zz; 400; error",
        "POST /library/v2/repair; 409; upgrade the server",
        "POST /library/v2/list; 400; must begin with",
      })
  void validatesRequestPathsAndParameters(String request, int status, String expected)
      throws IOException {
    String headers = "Host: x\r\nConnection: close\r\nContent-Length: 0\r\n\r\n";
    try (SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      client.write(text(request + " HTTP/1.1\r\n" + headers));
      assertThat(Channels.newInputStream(client).readAllBytes())
          .asString(StandardCharsets.UTF_8)
          .startsWith("HTTP/1.1 " + status)
          .contains(expected);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "HTTP/1.1, Accept: */*, 200",
    "HTTP/1.0, Accept: */*, 401",
    "HTTP/1.1, X-Forwarded-For: 192.0.2.1, 401",
    "HTTP/1.1, x-forwarded-proto: https, 401",
    "HTTP/1.1, X-Real-IP: 192.0.2.1, 401",
    "HTTP/1.1, Forwarded: for=192.0.2.1, 401",
    "HTTP/1.1, Via: 1.1 proxy, 401",
    "HTTP/1.1, Origin: http://x, 401",
    "HTTP/1.1, Sec-Fetch-Site: none, 401",
  })
  void aForwardedRequestDoesNotActAsTheUserOfTheSocket(String version, String header, int status)
      throws IOException {
    try (SocketChannel client = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
      client.write(
          text(
              "GET /api/images %s\r\nHost: x\r\nConnection: close\r\n%s\r\n\r\n"
                  .formatted(version, header)));
      assertThat(Channels.newInputStream(client).readAllBytes())
          .asString(StandardCharsets.UTF_8)
          .startsWith("HTTP/1.1 " + status);
    }
  }

  @Test
  void rejectsASocketInUseButReplacesAStaleOne() throws IOException {
    LocalUsers users = new LocalUsers(Set.of());
    assertThatThrownBy(() ->
            LibraryServer.start(local, ServerSettings.ofSocket(socket), users, LOG::add, null))
        .hasMessageContaining("a server is already listening on");
    Path stale = directory.resolve("dead");
    ServerSocketChannel.open(StandardProtocolFamily.UNIX)
        .bind(UnixDomainSocketAddress.of(stale))
        .close();
    LibraryServer.start(local, ServerSettings.ofSocket(stale), users, LOG::add, null).close();
    Files.writeString(stale, "precious");
    assertThatThrownBy(
            () -> LibraryServer.start(local, ServerSettings.ofSocket(stale), users, LOG::add, null))
        .hasMessageContaining("is not a socket");
    assertThat(stale).hasContent("precious");
  }

  @Test
  void logsEachRequestWithoutItsQueryString() throws Exception {
    BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    LocalUsers users = new LocalUsers(Set.of(System.getProperty("user.name", "")));
    Path own = directory.resolve("logged");
    try (LibraryServer _ =
        LibraryServer.start(local, ServerSettings.ofSocket(own), users, LOG::add, lines::add)) {
      send(own, "GET /health?code=secret HTTP/1.1\r\nHost: x\r\n\r\n");
      assertThat(lines.poll(1, TimeUnit.MINUTES)).matches("\\S+Z - GET /health 200 \\d+ B \\d+ ms");
      send(own, "GET /api/nothing?token=secret HTTP/1.1\r\nHost: x\r\n\r\n");
      assertThat(lines.poll(1, TimeUnit.MINUTES))
          .matches("\\S+Z \\S+ GET /api/nothing 404 \\d+ B \\d+ ms: no such endpoint: .*")
          .doesNotContain("secret");
    }
  }
}
