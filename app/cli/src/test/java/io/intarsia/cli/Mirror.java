package io.intarsia.cli;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;

/** A loopback web server that supports range requests and can truncate responses. */
public final class Mirror implements AutoCloseable {
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
  private final Map<String, byte[]> files = new ConcurrentHashMap<>();
  private final Map<String, Queue<String>> redirects = new ConcurrentHashMap<>();

  /** The path of each request, followed by its Range and Authorization headers if it has them. */
  public final List<String> requests = new CopyOnWriteArrayList<>();

  /** Each response is truncated after this many bytes. */
  public volatile int limitBytes = Integer.MAX_VALUE;

  /** The status with which range requests are refused, or 0. */
  public volatile int rangeStatus;

  /** The Content-Encoding of all files, or "". */
  public volatile String encoding = "";

  /** The Last-Modified header of all files, or "". */
  public volatile String modified = "";

  /** Whether a file disappears after one response. */
  public volatile boolean servesOnce;

  public volatile boolean requiresLogin;

  /** Whether ETags are marked as weak. */
  public volatile boolean hasWeakTags;

  /** Paths whose next request gets status 503, with this Retry-After header. */
  public final Map<String, String> busy = new ConcurrentHashMap<>();

  public Mirror() throws IOException {
    server.createContext("/", this::handle);
    server.start();
  }

  public String url(String path) {
    return "http://127.0.0.1:" + server.getAddress().getPort() + path;
  }

  public String put(String path, byte[] content) {
    files.put(path, content);
    return url(path);
  }

  /** Redirects to each of the locations in turn. */
  public String redirect(String path, String... locations) {
    redirects.put(path, new ConcurrentLinkedQueue<>(List.of(locations)));
    return url(path);
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String range = exchange.getRequestHeaders().getFirst("Range");
      String login = exchange.getRequestHeaders().getFirst("Authorization");
      requests.add(path + (range == null ? "" : " " + range) + (login == null ? "" : " " + login));
      byte[] file = files.get(path);
      Queue<String> locations = redirects.get(path);
      String retryAfter = busy.remove(path);
      if (retryAfter != null) {
        exchange.getResponseHeaders().set("Retry-After", retryAfter);
        exchange.sendResponseHeaders(503, -1);
      } else if (requiresLogin && login == null) {
        exchange.sendResponseHeaders(401, -1);
      } else if (locations != null) {
        locations.add(locations.element());
        exchange.getResponseHeaders().set("Location", locations.remove());
        exchange.sendResponseHeaders(302, -1);
      } else if (file == null || (range != null && rangeStatus != 0)) {
        exchange.sendResponseHeaders(file == null ? 404 : rangeStatus, -1);
      } else {
        String tag =
            (hasWeakTags ? "W/" : "") + "\"" + path.hashCode() + Arrays.hashCode(file) + "\"";
        String condition = exchange.getRequestHeaders().getFirst("If-Range");
        if (servesOnce) {
          files.remove(path);
        }
        if (!modified.isEmpty()) {
          exchange.getResponseHeaders().set("Last-Modified", modified);
        }
        int from =
            range != null
                    && (condition == null || condition.equals(tag) || condition.equals(modified))
                ? Integer.parseInt(range.replaceAll("\\D", ""))
                : 0;
        exchange.getResponseHeaders().set("ETag", tag);
        if (!encoding.isEmpty()) {
          exchange.getResponseHeaders().set("Content-Encoding", encoding);
        }
        if (from > 0) {
          exchange
              .getResponseHeaders()
              .set("Content-Range", "bytes " + from + "-" + (file.length - 1) + "/" + file.length);
        }
        exchange.sendResponseHeaders(from > 0 ? 206 : 200, file.length - from);
        exchange.getResponseBody().write(file, from, Math.min(limitBytes, file.length - from));
        exchange.getResponseBody().flush();
      }
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
