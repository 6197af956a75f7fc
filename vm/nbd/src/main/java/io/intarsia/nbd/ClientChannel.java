package io.intarsia.nbd;

import io.intarsia.bytes.linux.SocketHangUp;
import io.intarsia.live.client.Peer;
import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.concurrent.locks.ReentrantLock;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * The plain or encrypted connection to one client. Only one thread at a time may read, but any may
 * {@link #send}. Tracks how long the client has blocked the server.
 */
final class ClientChannel implements Closeable {
  private static final int INPUT_BYTES = 16 << 10;
  private static final int TLS_RECORD_BYTES = 16 << 10;

  private final SocketChannel channel;
  private final SocketHangUp hangUp;
  private final ReentrantLock sending = new ReentrantLock();
  private Input input;
  private DataInputStream in;
  private @Nullable Socket encrypted;
  private @Nullable Peer peer;
  private volatile long sendingSince;
  private volatile long receivingSince;

  ClientChannel(SocketChannel channel) {
    this.channel = channel;
    this.hangUp = new SocketHangUp(channel);
    this.input = new Input(Channels.newInputStream(channel));
    this.in = new DataInputStream(input);
  }

  private static final class Input extends BufferedInputStream {
    Input(InputStream bytes) {
      super(bytes, INPUT_BYTES);
    }

    boolean hasBuffered() {
      return pos < count;
    }

    /** Moves bytes that have already arrived into a buffer. */
    void drainTo(ByteBuffer target) {
      int length = Math.min(count - pos, target.remaining());
      target.put(buf, pos, length);
      pos += length;
    }
  }

  /** Describes the client by its local user or remote address. */
  String client() throws IOException {
    return channel.getRemoteAddress() instanceof InetSocketAddress address
        ? address.getHostString() + ":" + address.getPort()
        : "a process of user "
            + channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName();
  }

  /** Only for the thread that runs the handshake. */
  Peer peer() throws IOException {
    if (peer == null) {
      peer = Peer.of(channel);
    }
    return peer;
  }

  /** Switches to TLS. Bytes received earlier are unauthenticated and are dropped. */
  void encrypt(TlsIdentity identity) throws IOException {
    Socket socket = identity.accept(channel.socket());
    encrypted = socket;
    input = new Input(socket.getInputStream());
    in = new DataInputStream(input);
  }

  DataInputStream in() {
    return in;
  }

  /** Whether more input has already been read from the socket. Only for the reading thread. */
  boolean hasBufferedInput() {
    return input.hasBuffered();
  }

  /** Reads data that the client has announced. */
  void receive(ByteBuffer target) throws IOException {
    receivingSince = System.nanoTime();
    for (input.drainTo(target); target.hasRemaining(); input.drainTo(target)) {
      if (encrypted != null) {
        target.put(in.readByte()); // refills the input
      } else if (channel.read(target) < 0) {
        throw new EOFException();
      }
    }
    receivingSince = 0;
  }

  /** Sends one message, or a part of one while the thread holds {@link #lockSending}. */
  void send(ByteBuffer bytes) throws IOException {
    sending.lock();
    try {
      sendingSince = System.nanoTime();
      if (encrypted != null) {
        sendEncrypted(encrypted.getOutputStream(), bytes);
      }
      while (bytes.hasRemaining()) {
        channel.write(bytes);
      }
      sendingSince = 0;
    } finally {
      sending.unlock();
    }
  }

  private static void sendEncrypted(OutputStream out, ByteBuffer bytes) throws IOException {
    byte[] piece = new byte[Math.min(bytes.remaining(), TLS_RECORD_BYTES)];
    while (bytes.hasRemaining()) {
      int length = Math.min(bytes.remaining(), piece.length);
      bytes.get(piece, 0, length);
      out.write(piece, 0, length);
    }
  }

  /** Blocks other senders until {@link #unlockSending}. */
  void lockSending() {
    sending.lock();
  }

  void unlockSending() {
    sending.unlock();
  }

  /** Whether the client has blocked a send or receive for this long. */
  boolean isStalled(long nanos) {
    return hasElapsed(sendingSince, nanos) || hasElapsed(receivingSince, nanos);
  }

  private static boolean hasElapsed(long since, long nanos) {
    return since != 0 && System.nanoTime() - since > nanos;
  }

  /** Whether either side has ended the connection, even if some input is still unread. */
  boolean hasEnded() {
    return hangUp.hasHappened();
  }

  /** Ends the connection at once; threads that read or send get an exception. */
  void abort() {
    try {
      channel.close();
    } catch (IOException e) {
      // It is gone either way.
    }
  }

  /** Ends the connection; no thread may be reading or sending. */
  @Override
  public void close() {
    try {
      if (encrypted != null) {
        encrypted.close();
      }
    } catch (IOException e) {
      // The client has hung up already.
    } finally {
      abort();
    }
  }
}
