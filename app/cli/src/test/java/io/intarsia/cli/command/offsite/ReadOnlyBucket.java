package io.intarsia.cli.command.offsite;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Serves a directory as an S3 bucket, with just enough of the protocol for rclone to read it. */
final class ReadOnlyBucket implements AutoCloseable {
  final AtomicLong sentBytes = new AtomicLong();
  final List<String> requests = new CopyOnWriteArrayList<>();

  /** The S3 error code for reads of packs; empty to serve them. */
  volatile String packError = "";

  volatile String packClass = "STANDARD";

  /** Reads of records are answered once this many have arrived. */
  volatile CountDownLatch recordReads = new CountDownLatch(0);

  volatile boolean hasWaitedInVain;

  private final Path root;
  private final HttpServer server;

  ReadOnlyBucket(Path root) throws IOException {
    this.root = root;
    this.server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 64);
    server.setExecutor(Thread::startVirtualThread);
    server.createContext("/", this::handle);
    server.start();
  }

  /** A connection string, with a secret and a double slash. */
  String remote() {
    return ":s3,provider=Other,access_key_id=reader,secret_access_key=hunter2,endpoint='http://127.0.0.1:%d':bucket"
        .formatted(server.getAddress().getPort());
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String key = exchange.getRequestURI().getPath().replaceFirst("^/bucket/?", "");
      requests.add(exchange.getRequestMethod() + " " + key);
      exchange.getResponseHeaders().set("Last-Modified", "Thu, 01 Jan 2026 00:00:00 GMT");
      if (key.isEmpty()) {
        send(
            exchange,
            200,
            list(
                URLDecoder.decode(exchange.getRequestURI().getRawQuery(), StandardCharsets.UTF_8)));
      } else if (!Files.isRegularFile(root.resolve(key))) {
        exchange.sendResponseHeaders(404, -1);
      } else if (exchange.getRequestMethod().equals("HEAD")) {
        exchange.getResponseHeaders().set("Content-Length", "" + Files.size(root.resolve(key)));
        exchange.getResponseHeaders().set("x-amz-storage-class", storageClass(key));
        exchange.sendResponseHeaders(200, -1);
      } else if (key.startsWith("packs/") && !packError.isEmpty()) {
        send(exchange, 403, "<Error><Code>" + packError + "</Code></Error>");
      } else {
        if (key.startsWith("records/")) {
          recordReads.countDown();
          if (!hasWaitedInVain && !recordReads.await(50, TimeUnit.SECONDS)) {
            hasWaitedInVain = true;
          }
        }
        sendFile(exchange, Files.readAllBytes(root.resolve(key)));
      }
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  private String storageClass(String key) {
    return key.startsWith("packs/") ? packClass : "STANDARD";
  }

  private String list(String query) throws IOException {
    String prefix = query.replaceFirst(".*prefix=([^&]*).*|.*", "$1");
    Set<String> entries = new TreeSet<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String key = root.relativize(file).toString();
        int slash = query.contains("delimiter=/") ? key.indexOf('/', prefix.length()) : -1;
        if (key.startsWith(prefix)) {
          entries.add(
              slash >= 0
                  ? "<CommonPrefixes><Prefix>%s</Prefix></CommonPrefixes>"
                      .formatted(key.substring(0, slash + 1))
                  : "<Contents><Key>%s</Key><Size>%d</Size><LastModified>%s</LastModified><StorageClass>%s</StorageClass></Contents>"
                      .formatted(
                          key,
                          Files.size(file),
                          Files.getLastModifiedTime(file),
                          storageClass(key)));
        }
      }
    }
    return "<ListBucketResult>" + String.join("", entries) + "</ListBucketResult>";
  }

  private void sendFile(HttpExchange exchange, byte[] bytes) throws IOException {
    String range = exchange.getRequestHeaders().getFirst("Range");
    String[] ends = (range == null ? "0-" : range.replace("bytes=", "")).split("-", -1);
    int from = Integer.parseInt(ends[0]);
    int to =
        ends[1].isEmpty() ? bytes.length : Math.min(bytes.length, Integer.parseInt(ends[1]) + 1);
    exchange
        .getResponseHeaders()
        .set("Content-Range", "bytes %d-%d/%d".formatted(from, to - 1, bytes.length));
    sentBytes.addAndGet(to - from);
    exchange.sendResponseHeaders(range == null ? 200 : 206, to - from);
    exchange.getResponseBody().write(bytes, from, to - from);
  }

  private static void send(HttpExchange exchange, int status, String xml) throws IOException {
    exchange.sendResponseHeaders(status, xml.length());
    exchange.getResponseBody().write(xml.getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
