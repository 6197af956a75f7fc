package io.intarsia.cli.command.servers;

import io.intarsia.library.error.LibraryException;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;

/** An NBD client with simple replies. The server's refusals are {@link LibraryException}s. */
final class NbdConnection implements Closeable {
  static final int READ = 0;
  static final int WRITE = 1;
  static final int FLUSH = 3;
  static final int ZERO = 6;

  /** A flag of a command: force unit access. */
  static final int FUA = 1 << 16;

  private static final int DISCONNECT = 2;
  private static final int REQUEST_MAGIC = 0x25609513;
  private static final long OPTION_MAGIC = 0x49484156454F5054L;
  private static final int GREETING_BYTES = 18;
  private static final int FIXED_NEWSTYLE = 1;
  private static final int OPTION_GO = 7;
  private static final int REPLY_ACK = 1;
  private static final int EPERM = 1;

  private final SocketChannel channel;
  private final DataInputStream in;
  private long size;
  private long cookie;

  NbdConnection(Path socket, String export) throws IOException {
    channel = SocketChannel.open(UnixDomainSocketAddress.of(socket));
    in = new DataInputStream(Channels.newInputStream(channel));
    try {
      negotiate(export.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  private void negotiate(byte[] name) throws IOException {
    in.skipNBytes(GREETING_BYTES);
    ByteBuffer go = ByteBuffer.allocate(26 + name.length).putInt(FIXED_NEWSTYLE);
    go.putLong(OPTION_MAGIC).putInt(OPTION_GO).putInt(6 + name.length);
    channel.write(go.putInt(name.length).put(name).putShort((short) 0).flip());
    for (int type = 0; type != REPLY_ACK; ) {
      in.skipNBytes(Long.BYTES + Integer.BYTES);
      type = in.readInt();
      ByteBuffer data = ByteBuffer.wrap(in.readNBytes(in.readInt()));
      if (type < 0) {
        throw new LibraryException(StandardCharsets.UTF_8.decode(data).toString());
      } else if (type != REPLY_ACK && data.getShort() == 0) {
        size = data.getLong();
      }
    }
  }

  long size() {
    return size;
  }

  /** Sends a request without waiting for its reply. */
  void send(int command, long offset, int length, byte[] data) throws IOException {
    ByteBuffer request = ByteBuffer.allocate(28 + data.length).putInt(REQUEST_MAGIC);
    request.putInt(command).putLong(++cookie).putLong(offset).putInt(length).put(data).flip();
    while (request.hasRemaining()) {
      channel.write(request);
    }
  }

  /** Waits for the next reply, and returns its data. */
  byte[] receive(int length) throws IOException {
    in.readInt();
    int error = in.readInt();
    in.readLong();
    if (error != 0) {
      throw error == EPERM
          ? new AccessDeniedException(null, null, "EPERM")
          : new LibraryException("NBD error " + error);
    }
    byte[] data = new byte[length];
    in.readFully(data);
    return data;
  }

  byte[] call(int command, long offset, int length, byte[] data) throws IOException {
    send(command, offset, length, data);
    return receive(command == READ ? length : 0);
  }

  /** Returns once the server has released the disk. */
  void disconnect() throws IOException {
    send(DISCONNECT, 0, 0, new byte[0]);
    in.readAllBytes();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
