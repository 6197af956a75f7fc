package io.intarsia.remote.client;

import io.intarsia.bytes.BulkOutputStream;
import io.intarsia.remote.protocol.Wire;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;

/** A call in a single full-duplex HTTP request: the response may start before the request ends. */
final class DuplexExchange implements Exchange {
  private final Connections connections;
  private final Connection connection;
  private final ChunkedOutput request;
  private final ResponseBody response;
  private final Wire wire;
  private boolean requestEnded;
  private boolean closed;

  private DuplexExchange(Connections connections, Connection connection) {
    this.connections = connections;
    this.connection = connection;
    this.request = new ChunkedOutput(connection.out());
    this.response = new ResponseBody(connection.in(), connections);
    this.wire = new Wire(response, request, Long.MAX_VALUE);
    if (connections.access().address().socket() == null) {
      wire.compressWhen(response::acceptsZstd);
    }
  }

  /**
   * Connects and starts the request.
   *
   * @throws io.intarsia.library.error.LibraryException if no server is listening
   */
  static DuplexExchange begin(StallDetector stalls, String path) throws IOException {
    Connections connections = stalls.connections();
    Connection connection = connections.take(stalls.forCall());
    try {
      connection.out().write(RequestHead.of(connections, path, "Transfer-Encoding: chunked"));
      return new DuplexExchange(connections, connection);
    } catch (IOException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  @Override
  public Wire wire() {
    return wire;
  }

  @Override
  public ResponseHead head() throws IOException {
    return response.head();
  }

  @Override
  public void endRequest() throws IOException {
    wire.flush();
    request.end();
    requestEnded = true;
  }

  @Override
  public void done() throws IOException {
    if (!closed && requestEnded && connection.isReusable() && response.isDone()) {
      closed = true;
      connections.release(connection);
    }
    close();
  }

  @Override
  public void close() throws IOException {
    if (!closed) {
      closed = true;
      connection.close();
    }
  }

  /** Chunked transfer coding (RFC 9112, section 7.1). */
  private static final class ChunkedOutput extends BulkOutputStream {
    private final OutputStream out;

    ChunkedOutput(OutputStream out) {
      this.out = out;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      if (length > 0) {
        out.write((Integer.toHexString(length) + "\r\n").getBytes(StandardCharsets.US_ASCII));
        out.write(bytes, offset, length);
        out.write(new byte[] {'\r', '\n'});
      }
    }

    @Override
    public void flush() throws IOException {
      out.flush();
    }

    void end() throws IOException {
      out.write("0\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      out.flush();
    }
  }
}
