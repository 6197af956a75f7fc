package io.intarsia.cluster;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.cluster.object.Bucket;
import io.intarsia.cluster.outage.Credentials;
import io.intarsia.cluster.outage.Outages;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An in-memory fake of the S3 subset that a store uses. The scripts in benchmarks test real S3. */
public final class TestBucket implements AutoCloseable {
  private static final int LISTING_PAGE = 50;
  private static final Pattern RANGE = Pattern.compile("bytes=(\\d+)-(\\d+)");

  final Map<String, byte[]> objects = new ConcurrentHashMap<>();
  private final HttpServer server;

  /** The number of upcoming requests that fail with 503. */
  final AtomicInteger requestsToRefuse = new AtomicInteger();

  /** Faults to inject, one per response. */
  final Queue<Fault> faults = new ConcurrentLinkedQueue<>();

  /** A faulty response. */
  enum Fault {
    BUSY,
    FAILED,
    /** The request takes effect, but the connection closes without a response. */
    LOST,
    CUT_OFF,
    SHORT
  }

  /** Whether requests fail with NoSuchBucket. */
  volatile boolean missing;

  /** Whether Object Lock is enabled, which makes Content-MD5 mandatory. */
  volatile boolean objectLock;

  /** Whether versioning is enabled. */
  volatile boolean versioned;

  /** Sees each request, as its method and URI, and returns whether it may take effect. */
  volatile Predicate<String> gate = _ -> true;

  /** The uploads that the gate has refused, which a test may deliver late. */
  final Map<String, byte[]> refusedUploads = new ConcurrentHashMap<>();

  private final AtomicLong sentBytes = new AtomicLong();
  private final AtomicInteger downloads = new AtomicInteger();

  public TestBucket() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", this::handle);
    server.start();
  }

  public URI address() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** A client of the bucket "images". */
  public Bucket connect() {
    Bucket.Key key = new Bucket.Key("key", "secret", null);
    return new Bucket(
        new Bucket.Address(address(), true, "us-east-1", "images", ""),
        new Credentials<>(key, () -> key, () -> {}),
        new Outages.Policy(Duration.ofSeconds(20), false, new DiskServers(), _ -> {}));
  }

  /** Fails all further requests with an error that is not retried. */
  public void refuseAll() {
    gate = _ -> false;
  }

  /** The number of object bytes downloaded. */
  public long sentBytes() {
    return sentBytes.get();
  }

  /** The number of requests that have downloaded them. */
  public int downloads() {
    return downloads.get();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String object = exchange.getRequestURI().getPath();
      byte[] body = body(exchange);
      if (requestsToRefuse.getAndUpdate(left -> Math.max(0, left - 1)) > 0) {
        exchange.sendResponseHeaders(503, -1);
        return;
      }
      if (!gate.test(exchange.getRequestMethod() + " " + exchange.getRequestURI())) {
        if (exchange.getRequestMethod().equals("PUT")) {
          refusedUploads.put(object, body);
        }
        sendError(exchange, 400, "InvalidArgument", "refused by the test");
        return;
      }
      if (missing) {
        sendMissing(exchange, "NoSuchBucket");
        return;
      }
      if (objectLock && exchange.getRequestMethod().equals("PUT") && !hasDigest(exchange, body)) {
        sendError(exchange, 400, "InvalidRequest", "Content-MD5 HTTP header is required");
        return;
      }
      if (versioned && "versioning".equals(exchange.getRequestURI().getQuery())) {
        sendText(
            exchange,
            200,
            "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        return;
      }
      if (String.valueOf(exchange.getRequestURI().getQuery()).contains("list-type=2")) {
        sendListing(exchange, object.replaceFirst("/?$", "/"));
        return;
      }
      Fault fault = faults.poll();
      if (fault == Fault.BUSY || fault == Fault.FAILED) {
        exchange.sendResponseHeaders(fault == Fault.BUSY ? 429 : 500, -1);
        return;
      }
      switch (exchange.getRequestMethod()) {
        case "PUT" -> {
          objects.put(object, body);
          if (fault != Fault.LOST) {
            exchange.sendResponseHeaders(200, -1);
          }
        }
        case "DELETE" -> {
          boolean existed = objects.remove(object) != null;
          if (fault != Fault.LOST && existed) {
            exchange.sendResponseHeaders(204, -1);
          } else if (fault != Fault.LOST) {
            sendMissing(exchange, "NoSuchKey"); // as Google's service does
          }
        }
        case "HEAD" -> exchange.sendResponseHeaders(200, -1);
        default -> {
          if (fault != Fault.LOST) {
            send(exchange, objects.get(object), fault);
          }
        }
      }
    }
  }

  /** Pages are short, so that tests reach the second one. */
  private void sendListing(HttpExchange exchange, String root) throws IOException {
    Map<String, String> query = new HashMap<>();
    Pattern.compile("([^&=]+)=([^&]*)")
        .matcher(exchange.getRequestURI().getQuery())
        .results()
        .forEach(pair -> query.put(pair.group(1), pair.group(2)));
    String after =
        root + query.getOrDefault("continuation-token", query.getOrDefault("start-after", ""));
    List<Map.Entry<String, byte[]>> page =
        new TreeMap<>(objects)
            .tailMap(after, false).entrySet().stream()
                .filter(each -> each.getKey().startsWith(root + query.getOrDefault("prefix", "")))
                .limit(LISTING_PAGE)
                .toList();
    StringBuilder text = new StringBuilder("<ListBucketResult>");
    String key = "";
    for (Map.Entry<String, byte[]> each : page) {
      key = each.getKey().substring(root.length());
      text.append(
          "<Contents><Key>" + key + "</Key><Size>" + each.getValue().length + "</Size></Contents>");
    }
    if (page.size() == LISTING_PAGE) {
      text.append(
          "<IsTruncated>true</IsTruncated><NextContinuationToken>"
              + key
              + "</NextContinuationToken>");
    }
    sendText(exchange, 200, text + "</ListBucketResult>");
  }

  /** Decodes a chunk-signed body, in which a line with the length precedes each chunk. */
  public static byte[] body(HttpExchange exchange) throws IOException {
    String hash = exchange.getRequestHeaders().getFirst("x-amz-content-sha256");
    InputStream in = exchange.getRequestBody();
    if (hash == null || !hash.startsWith("STREAMING")) {
      return in.readAllBytes();
    }
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    while (true) {
      StringBuilder line = new StringBuilder();
      for (int next = in.read(); next != '\n'; next = in.read()) {
        line.append((char) next);
      }
      int length = Integer.parseInt(line.substring(0, line.indexOf(";")), 16);
      if (length == 0) {
        in.readAllBytes();
        return body.toByteArray();
      }
      body.write(in.readNBytes(length));
      in.readNBytes(2);
    }
  }

  public static boolean hasDigest(HttpExchange exchange, byte[] body) {
    try {
      byte[] digest = MessageDigest.getInstance("MD5").digest(body);
      return Base64.getEncoder()
          .encodeToString(digest)
          .equals(exchange.getRequestHeaders().getFirst("Content-MD5"));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }

  private static void sendMissing(HttpExchange exchange, String code) throws IOException {
    sendError(exchange, 404, code, "");
  }

  private static void sendError(HttpExchange exchange, int status, String code, String message)
      throws IOException {
    sendText(
        exchange,
        status,
        "<Error><Code>" + code + "</Code><Message>" + message + "</Message></Error>");
  }

  private static void sendText(HttpExchange exchange, int status, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(status, bytes.length);
    exchange.getResponseBody().write(bytes);
  }

  private void send(HttpExchange exchange, byte @Nullable [] bytes, @Nullable Fault fault)
      throws IOException {
    if (bytes == null) {
      sendMissing(exchange, "NoSuchKey");
      return;
    }
    String wanted = exchange.getRequestHeaders().getFirst("Range");
    Matcher range = RANGE.matcher(wanted == null ? "" : wanted);
    int from = range.matches() ? Integer.parseInt(range.group(1)) : 0;
    int end = range.matches() ? Integer.parseInt(range.group(2)) + 1 : bytes.length;
    if (range.matches() && from >= bytes.length) {
      sendError(exchange, 416, "InvalidRange", "");
      return;
    }
    byte[] part = Arrays.copyOfRange(bytes, from, Math.min(end, bytes.length));
    if (fault == Fault.SHORT) {
      part = Arrays.copyOf(part, part.length / 2);
    }
    if (range.matches()) {
      String sent = "bytes " + from + "-" + (from + part.length - 1) + "/" + bytes.length;
      exchange.getResponseHeaders().set("Content-Range", sent);
    }
    sentBytes.addAndGet(part.length);
    downloads.incrementAndGet();
    exchange.sendResponseHeaders(range.matches() ? 206 : 200, part.length);
    exchange
        .getResponseBody()
        .write(part, 0, fault == Fault.CUT_OFF ? part.length / 2 : part.length);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
