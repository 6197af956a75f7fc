package io.intarsia.remote.client;

import io.intarsia.remote.ssh.Channel;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

final class Connection implements Closeable {
  private static final int BUFFER_BYTES = (1 << 16) + 64;

  private static final long SURELY_OPEN_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Servers and proxies close connections that are idle for longer. */
  private static final long MAX_IDLE_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final InputStream in;
  private final OutputStream out;
  private final Closeable closing;
  private final @Nullable Socket socket;
  private long idleSince;

  private Connection(InputStream in, OutputStream out, Closeable closing, @Nullable Socket socket) {
    this.in = in;
    this.out = new BufferedOutputStream(out, BUFFER_BYTES);
    this.closing = closing;
    this.socket = socket;
  }

  static Connection of(SocketChannel channel) {
    return new Connection(
        Channels.newInputStream(channel),
        new SocketOutput(Channels.newOutputStream(channel)),
        channel,
        null);
  }

  static Connection of(Channel channel) {
    return new Connection(channel, channel.out(), channel, null);
  }

  static Connection of(Socket socket) throws IOException {
    return new Connection(socket.getInputStream(), socket.getOutputStream(), socket, socket);
  }

  InputStream in() {
    return in;
  }

  OutputStream out() {
    return out;
  }

  /** Sets the read timeout; 0 for none. It has no effect on Unix sockets. */
  void setReadTimeout(int millis) throws IOException {
    if (socket != null) {
      socket.setSoTimeout(millis);
    }
  }

  boolean isReusable() {
    return socket != null && !socket.isClosed();
  }

  void markIdle() {
    idleSince = System.nanoTime();
  }

  /** Whether the server has closed the idle connection, or soon will. */
  boolean isStale() throws IOException {
    long idle = System.nanoTime() - idleSince;
    if (idle < SURELY_OPEN_NANOS) {
      return false;
    }
    if (idle > MAX_IDLE_NANOS) {
      return true;
    }
    try {
      setReadTimeout(1);
      in.read();
      return true; // end of stream, or unsolicited data
    } catch (SocketTimeoutException e) {
      setReadTimeout(0);
      return false;
    } catch (IOException e) {
      return true;
    }
  }

  @Override
  public void close() throws IOException {
    closing.close();
  }

  /** Reports a broken connection as a SocketException; a channel throws a plain IOException. */
  private static final class SocketOutput extends FilterOutputStream {
    SocketOutput(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      try {
        out.write(bytes, offset, length);
      } catch (SocketException e) {
        throw e;
      } catch (IOException e) {
        throw (SocketException) new SocketException(e.getMessage()).initCause(e);
      }
    }
  }
}
