package io.intarsia.nbd;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.SocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;

/** A minimal NBD client that uses NBD_OPT_EXPORT_NAME and simple replies. */
final class Client implements Closeable {
  private final SocketChannel channel;
  final DataInputStream in;
  final DataOutputStream out;

  /** Connects without starting the handshake. */
  Client(SocketAddress address) throws IOException {
    channel = SocketChannel.open(address);
    in = new DataInputStream(Channels.newInputStream(channel));
    out = new DataOutputStream(Channels.newOutputStream(channel));
  }

  /** Connects to an export. */
  static Client of(SocketAddress address, String export) throws IOException {
    Client client = new Client(address);
    client.in.skipNBytes(18);
    client.out.writeInt(Protocol.FLAG_FIXED_NEWSTYLE | Protocol.FLAG_NO_ZEROES);
    byte[] name = export.getBytes(StandardCharsets.UTF_8);
    client.option(Protocol.OPT_EXPORT_NAME, name.length);
    client.out.write(name);
    client.in.skipNBytes(Long.BYTES + Short.BYTES);
    return client;
  }

  void option(int option, int length) throws IOException {
    out.writeLong(Protocol.IHAVEOPT);
    out.writeInt(option);
    out.writeInt(length);
  }

  void request(int command, long cookie, long offset, int length) throws IOException {
    out.writeInt(Protocol.REQUEST_MAGIC);
    out.writeShort(0);
    out.writeShort(command);
    out.writeLong(cookie);
    out.writeLong(offset);
    out.writeInt(length);
  }

  /** Reads a reply header, and returns its error code. */
  int reply(long cookie) throws IOException {
    int magic = in.readInt();
    int error = in.readInt();
    long replyCookie = in.readLong();
    if (magic != Protocol.SIMPLE_REPLY_MAGIC || replyCookie != cookie) {
      throw new IOException("a reply to " + replyCookie + ", not to " + cookie);
    }
    return error;
  }

  void shutdownOutput() throws IOException {
    channel.shutdownOutput();
  }

  /** Whether the server has hung up. */
  boolean isAtEnd() throws IOException {
    return in.read() < 0;
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
