package io.intarsia.nbd;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.concurrent.locks.ReentrantLock;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * The bytes to and from one client, plain or encrypted. One thread at a time reads; {@link #send}
 * is for any. The server can see how long a client has kept it waiting.
 */
final class Wire implements Closeable {
  private static final int INPUT_BYTES = 16 << 10;

  private final SocketChannel channel;
  private final ReentrantLock sending = new ReentrantLock();
  private DataInputStream in;
  private OutputStream out;
  private @Nullable Socket encrypted;
  private volatile long sendingSince;
  private volatile long receivingSince;

  Wire(SocketChannel channel) {
    this.channel = channel;
    this.in = input(Channels.newInputStream(channel));
    this.out = Channels.newOutputStream(channel);
  }

  private static DataInputStream input(InputStream bytes) {
    return new DataInputStream(new BufferedInputStream(bytes, INPUT_BYTES));
  }

  /** Who it is: a user of this machine, or an address. */
  String client() throws IOException {
    return channel.getRemoteAddress() instanceof InetSocketAddress address
        ? address.getHostString() + ":" + address.getPort()
        : "a process of user "
            + channel.getOption(ExtendedSocketOptions.SO_PEERCRED).user().getName();
  }

  /** Switches to TLS. Bytes received earlier are unauthenticated and are dropped. */
  void encrypt(TlsIdentity identity) throws IOException {
    Socket socket = identity.accept(channel.socket());
    encrypted = socket;
    in = input(socket.getInputStream());
    out = socket.getOutputStream();
  }

  DataInputStream in() {
    return in;
  }

  /** Reads data that the client has announced. */
  void receive(byte[] target, int offset, int length) throws IOException {
    receivingSince = System.nanoTime();
    in.readFully(target, offset, length);
    receivingSince = 0;
  }

  /** Sends one message, or a part of one while the thread holds {@link #hold}. */
  void send(byte[] bytes, int offset, int length) throws IOException {
    sending.lock();
    try {
      sendingSince = System.nanoTime();
      out.write(bytes, offset, length);
      sendingSince = 0;
    } finally {
      sending.unlock();
    }
  }

  /** Keeps other messages back until {@link #letGo}. */
  void hold() {
    sending.lock();
  }

  void letGo() {
    sending.unlock();
  }

  /** Whether the client has blocked a send or receive for this long. */
  boolean isStalled(long nanos) {
    return isOver(sendingSince, nanos) || isOver(receivingSince, nanos);
  }

  private static boolean isOver(long since, long nanos) {
    return since != 0 && System.nanoTime() - since > nanos;
  }

  /** Ends the connection at once; threads that read or send get an exception. */
  void cut() {
    try {
      channel.close();
    } catch (IOException e) {
      // It is gone either way.
    }
  }

  /** Ends the connection; nobody may be reading or sending. */
  @Override
  public void close() {
    try {
      if (encrypted != null) {
        encrypted.close();
      }
    } catch (IOException e) {
      // The client has hung up already.
    } finally {
      cut();
    }
  }
}
