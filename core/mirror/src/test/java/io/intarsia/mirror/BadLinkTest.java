package io.intarsia.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.intarsia.bytes.work.RateLimit;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.mirror.read.MirrorSource.Range;
import io.intarsia.store.error.UnreadableException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The real rclone reads from an HTTP server whose responses break or stall. */
@Tag("slow")
class BadLinkTest {
  private static final int SIZE = 1 << 20;
  private static final Range SUSPECT = new Range("large", SIZE, SIZE / 2, 64 << 10);
  private static final List<Range> SIMILAR = List.of(new Range("large", SIZE, 1000, 64 << 10));
  private static final Rclone RCLONE =
      new Rclone(Map.of("RCLONE_CONFIG", "", "RCLONE_LOW_LEVEL_RETRIES", "1"), Rclone.STALL);

  private final byte[] data = new byte[SIZE];
  private final AtomicBoolean stallsOnce = new AtomicBoolean();
  private HttpServer server;

  /** The offset at which a response breaks, given the one at which it starts. */
  private volatile IntUnaryOperator breakpoint = _ -> SIZE;

  @BeforeEach
  void start() throws IOException {
    new Random(1).nextBytes(data);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 16);
    server.createContext("/", this::handle);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private void handle(HttpExchange exchange) throws IOException {
    byte[] body =
        switch (exchange.getRequestURI().getPath()) {
          case "/large" -> data;
          case "/store" -> new byte[100];
          default -> {
            exchange.getResponseHeaders().set("Content-Type", "text/html");
            yield "<a href=large></a><a href=store></a>".getBytes(StandardCharsets.US_ASCII);
          }
        };
    if (exchange.getRequestMethod().equals("HEAD")) {
      exchange.getResponseHeaders().set("Content-Length", "" + body.length);
      exchange.sendResponseHeaders(200, -1);
    } else {
      String range = exchange.getRequestHeaders().getFirst("Range");
      String[] ends = (range == null ? "0-" : range.replace("bytes=", "")).split("-", -1);
      int from = Integer.parseInt(ends[0]);
      int to = ends[1].isEmpty() ? body.length : Integer.parseInt(ends[1]) + 1;
      boolean stalls = range != null && stallsOnce.getAndSet(false);
      int end = stalls ? (from + to) / 2 : Math.min(to, breakpoint.applyAsInt(from));
      if (range != null) {
        exchange
            .getResponseHeaders()
            .set("Content-Range", "bytes %d-%d/%d".formatted(from, to - 1, body.length));
      }
      exchange.sendResponseHeaders(range == null ? 200 : 206, to - from);
      exchange.getResponseBody().write(body, from, end - from);
      exchange.getResponseBody().flush();
      if (stalls) {
        return;
      }
      if (end < to) {
        throw new IOException("this closes the connection");
      }
    }
    exchange.close();
  }

  private String path() {
    return ":http,url='http://127.0.0.1:%d/':".formatted(server.getAddress().getPort());
  }

  private void explainFailure() throws IOException {
    try (RcloneReader reader = new RcloneReader(RCLONE, path(), _ -> {})) {
      reader.explainFailure(SUSPECT, SIMILAR);
    }
  }

  private Map<String, String> checksums() throws IOException {
    Remote remote = new Remote(RCLONE, path(), RateLimit.NONE);
    try {
      return remote.reader().checksums(List.of("large"), "md5", true, Progress.none());
    } finally {
      remote.disconnect();
    }
  }

  @Test
  void repeatsAStalledRead() throws IOException {
    stallsOnce.set(true);
    try (RcloneReader reader = new RcloneReader(RCLONE, path(), _ -> {})) {
      assertThat(reader.read("large", 5, 50_000)).isEqualTo(Arrays.copyOfRange(data, 5, 50_005));
    }
    assertThat(stallsOnce).isFalse();
  }

  @Test
  void brokenConnectionsAreNotDamage() {
    breakpoint = from -> from + 10_000;

    assertThatThrownBy(this::explainFailure).isExactlyInstanceOf(LibraryException.class);
    assertThatThrownBy(this::checksums).hasMessageContaining("cannot read");
  }

  @Test
  void aBadSectorIsDamage() throws IOException {
    breakpoint = _ -> SIZE / 2;

    assertThatThrownBy(this::explainFailure).isInstanceOf(UnreadableException.class);
    assertThat(checksums()).containsEntry("large", "");
  }

  @Test
  void alternatingFailuresAreNotDamage() throws IOException {
    AtomicInteger reads = new AtomicInteger();
    DamageProof.Read read = () -> reads.getAndIncrement() % 2 == 0;

    assertThat(DamageProof.holds(read, read)).isFalse();
  }
}
