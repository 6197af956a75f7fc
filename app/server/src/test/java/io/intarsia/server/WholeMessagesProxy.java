package io.intarsia.server;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A proxy of HTTP that passes on whole requests and whole answers, as most do. Of the first answers
 * it loses each third.
 */
final class WholeMessagesProxy implements AutoCloseable {
  private static final Pattern LENGTH = Pattern.compile("(?i)\r\nContent-Length: (\\d+)\r\n");

  private static final int LAST_LOST = 12;

  private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
  private final int target;
  private final UnaryOperator<String> rewriting;
  private final AtomicInteger requests = new AtomicInteger();

  WholeMessagesProxy(int target) throws IOException {
    this(target, head -> head);
  }

  /**
   * @param rewriting of the head of each request
   */
  WholeMessagesProxy(int target, UnaryOperator<String> rewriting) throws IOException {
    this.rewriting = rewriting;
    this.target = target;
    Thread.startVirtualThread(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  int requests() {
    return requests.get();
  }

  private void accept() {
    try {
      while (true) {
        Socket client = listener.accept();
        Thread.startVirtualThread(() -> pass(client));
      }
    } catch (IOException e) {
      // the test is over
    }
  }

  /** One request of a connection, which ends with the answer. */
  private void pass(Socket client) {
    try (client;
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target)) {
      String head = rewriting.apply(head(client.getInputStream()));
      Matcher length = LENGTH.matcher(head);
      if (!length.find()) {
        return; // a request without an end
      }
      byte[] body = client.getInputStream().readNBytes(Integer.parseInt(length.group(1)));
      OutputStream out = server.getOutputStream();
      out.write(
          head.replaceFirst("\r\n", "\r\nConnection: close\r\n")
              .getBytes(StandardCharsets.ISO_8859_1));
      out.write(body);
      out.flush();
      byte[] answer = server.getInputStream().readAllBytes();
      int number = requests.incrementAndGet();
      if (number % 3 != 0 || number > LAST_LOST) {
        client.getOutputStream().write(answer);
      }
    } catch (IOException e) {
      // one of them has gone
    }
  }

  private static String head(InputStream in) throws IOException {
    ByteArrayOutputStream head = new ByteArrayOutputStream();
    for (int b = in.read(); b >= 0; b = in.read()) {
      head.write(b);
      if (b == '\n' && head.toString(StandardCharsets.ISO_8859_1).endsWith("\r\n\r\n")) {
        break;
      }
    }
    return head.toString(StandardCharsets.ISO_8859_1);
  }

  @Override
  public void close() throws IOException {
    listener.close();
  }
}
