package io.intarsia.command.inspect;

import io.intarsia.bytes.BulkOutputStream;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * The response to one HTTP request on a Unix socket, which Cockpit relays to a browser. Only {@link
 * #complete} sends the last chunk, so the client sees any other end as a failure, even a crash.
 */
final class SocketDownload extends BulkOutputStream {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final int BUFFER_BYTES = 64 << 10;
  private static final String BEFORE_LAST_BYTE = "\r\n\r";
  private static final String INVALID_REQUEST = "the request for the download is invalid";
  private static final String HEADER =
      """
      HTTP/1.1 200 OK\r
      Content-Type: application/octet-stream\r
      Content-Disposition: attachment\r
      Content-Security-Policy: sandbox; default-src 'none'\r
      X-Content-Type-Options: nosniff\r
      Cache-Control: no-store\r
      Transfer-Encoding: chunked\r
      Connection: close\r
      \r
      """;

  private final SocketChannel client;
  private final Progress progress;

  private SocketDownload(SocketChannel client, Progress progress) {
    this.client = client;
    this.progress = progress;
  }

  /**
   * Waits for the request. The task "sending" begins when the socket is ready.
   *
   * @param socket in a directory that only the intended client can enter
   * @param totalBytes -1 if unknown
   */
  static SocketDownload accept(Path socket, Progress progress, long totalBytes) throws IOException {
    SocketDownload download;
    try (ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      server.bind(UnixDomainSocketAddress.of(socket)).configureBlocking(false);
      try {
        progress.begin("sending", totalBytes);
        await(server, SelectionKey.OP_ACCEPT);
        download = new SocketDownload(server.accept(), progress);
      } finally {
        Files.deleteIfExists(socket);
      }
    }
    try {
      download.client.configureBlocking(false);
      download.skipRequest();
      download.send(ascii(HEADER));
      return download;
    } catch (IOException e) {
      download.close();
      throw e;
    }
  }

  /**
   * Leaves the last byte to {@link #complete}. The kernel resets a connection that is closed with
   * unread data, and Cockpit 287 notices a truncated response only then.
   */
  private void skipRequest() throws IOException {
    StringBuilder request = new StringBuilder();
    while (request.indexOf(BEFORE_LAST_BYTE, request.length() - BEFORE_LAST_BYTE.length()) < 0) {
      if (request.append(receive()).length() > BUFFER_BYTES) {
        throw new LibraryException(INVALID_REQUEST);
      }
    }
  }

  private char receive() throws IOException {
    ByteBuffer one = ByteBuffer.allocate(1);
    while (client.read(one) == 0) {
      await(client, SelectionKey.OP_READ);
    }
    if (one.hasRemaining()) {
      throw new LibraryException(INVALID_REQUEST);
    }
    return (char) one.get(0);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    for (int done = 0; done < length; done += BUFFER_BYTES) {
      sendChunk(ByteBuffer.wrap(bytes, offset + done, Math.min(BUFFER_BYTES, length - done)));
    }
    progress.advance(length);
  }

  void complete() throws IOException {
    receive();
    sendChunk(ByteBuffer.allocate(0));
    progress.end();
  }

  private void sendChunk(ByteBuffer data) throws IOException {
    send(ascii(Integer.toHexString(data.remaining()) + "\r\n"), data, ascii("\r\n"));
  }

  private void send(ByteBuffer... parts) throws IOException {
    while (parts[parts.length - 1].hasRemaining()) {
      if (client.write(parts) == 0) {
        await(client, SelectionKey.OP_WRITE);
      }
    }
  }

  /** Cockpit keeps the connection open if the browser abandons a download. */
  private static void await(SelectableChannel channel, int operation) throws IOException {
    try (Selector selector = Selector.open()) {
      channel.register(selector, operation);
      if (selector.select(TIMEOUT.toMillis()) == 0) {
        throw new LibraryException(
            "the browser accepted no data for %d minutes; start the download again"
                .formatted(TIMEOUT.toMinutes()));
      }
    }
  }

  private static ByteBuffer ascii(String text) {
    return StandardCharsets.US_ASCII.encode(text);
  }

  @Override
  public void close() throws IOException {
    client.close();
  }
}
