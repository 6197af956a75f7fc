package io.intarsia.cli.command.modify;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Forwards remote calls to a local server. It counts them, and can make one meet a crash. */
final class Relay implements AutoCloseable {
  private static final Pattern LENGTH = Pattern.compile("(?i)Content-Length: (\\d+)");

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final int serverPort;
  private final Queue<String> requests = new ConcurrentLinkedQueue<>();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicReference<@Nullable Crash> crash = new AtomicReference<>();

  private record Crash(Pattern pattern, Callable<?> restart) {}

  Relay(int serverPort) throws IOException {
    this.serverPort = serverPort;
    Thread.startVirtualThread(this::accept);
  }

  String url() {
    return "http://127.0.0.1:" + listener.getLocalPort();
  }

  /** The HTTP requests for one operation. */
  long requests(String operation) {
    return requests.stream()
        .filter(head -> head.startsWith("POST /library/v2/" + operation + " "))
        .count();
  }

  /** The size of all bodies, in both directions. */
  long bytes() {
    return bytes.get();
  }

  /**
   * Ends a call and restarts the server instead of passing on one response.
   *
   * @param pattern matches the head of its request, followed by the whole response
   */
  void crashAt(String pattern, Callable<?> restart) {
    crash.set(new Crash(Pattern.compile(pattern, Pattern.DOTALL), restart));
  }

  boolean hasCrashed() {
    return crash.get() == null;
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        Thread.startVirtualThread(() -> serve(client));
      }
    } catch (IOException e) {
      // the test is over
    }
  }

  private void serve(Socket client) {
    try (client) {
      client.setTcpNoDelay(true);
      InputStream in = new BufferedInputStream(client.getInputStream());
      while (true) {
        String head = head(in);
        Matcher length = LENGTH.matcher(head);
        byte[] body = in.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0);
        Response response = send(head, body);
        requests.add(head);
        bytes.addAndGet(body.length + response.body.length);
        Crash due = crash.get();
        if (due != null
            && due.pattern
                .matcher(head + response.head + new String(response.body, ISO_8859_1))
                .find()
            && crash.compareAndSet(due, null)) {
          // A server would wait for its calls before it stops.
          String gone = head.replaceFirst(" (MORE|LISTEN) ", " GONE ");
          send(LENGTH.matcher(gone).replaceFirst("Content-Length: 0"), new byte[0]);
          due.restart.call();
          return;
        }
        client.getOutputStream().write(response.head.getBytes(ISO_8859_1));
        client.getOutputStream().write(response.body);
      }
    } catch (IOException e) {
      // one side has disconnected
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  @SuppressWarnings("ArrayRecordComponent")
  private record Response(String head, byte[] body) {}

  /** Takes a connection for each request, so that the response ends with it. */
  private Response send(String head, byte[] body) throws IOException {
    try (Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort)) {
      server.setTcpNoDelay(true);
      String closing = head.replaceFirst("\r\n", "\r\nConnection: close\r\n");
      server.getOutputStream().write(closing.getBytes(ISO_8859_1));
      server.getOutputStream().write(body);
      InputStream in = new BufferedInputStream(server.getInputStream());
      String received = head(in);
      byte[] rest = in.readAllBytes();
      boolean isFramed = LENGTH.matcher(received).find() || received.contains("chunked");
      String framing = isFramed ? "" : "Content-Length: " + rest.length + "\r\n";
      return new Response(received.replace("Connection: close\r\n", framing), rest);
    }
  }

  private static String head(InputStream in) throws IOException {
    StringBuilder head = new StringBuilder();
    while (head.indexOf("\r\n\r\n", head.length() - 4) < 0) {
      int next = in.read();
      if (next < 0) {
        throw new EOFException();
      }
      head.append((char) next);
    }
    return head.toString();
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
