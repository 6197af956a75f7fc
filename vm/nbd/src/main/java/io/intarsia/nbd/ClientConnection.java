package io.intarsia.nbd;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.error.LibraryException;
import io.intarsia.nbd.ClientHandshake.ExportInfo;
import io.intarsia.nbd.ClientRequest.Extent;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A connection to an NBD server with any number of requests in flight, all of which fail if it
 * breaks. A {@link LibraryException} is the server's error for one request. Thread-safe.
 */
final class ClientConnection implements Closeable {
  private static final int CONNECT_MILLIS = 30_000;
  private static final byte[] NO_DATA = {};

  private final ReplyWatchdog watch;
  private final DataInputStream in;
  private final DataOutputStream out;
  private final ExportInfo exportInfo;
  private final AtomicLong cookies = new AtomicLong();
  private final Map<Long, ClientRequest> pending = new ConcurrentHashMap<>();
  private volatile @Nullable IOException broken;

  private ClientConnection(
      ReplyWatchdog watch, DataInputStream in, DataOutputStream out, ExportInfo exportInfo) {
    this.watch = watch;
    this.in = in;
    this.out = out;
    this.exportInfo = exportInfo;
  }

  /**
   * Connects to an export; throws {@link LibraryException} if the server refuses.
   *
   * @param bitmap see {@link ClientHandshake#choose}
   * @param replyTimeout how long to wait for a reply before the connection counts as broken
   */
  static ClientConnection open(
      NbdAddress address,
      @Nullable String bitmap,
      Duration replyTimeout,
      RemoteDisk.Connected connected)
      throws IOException {
    Path socket = address.socket();
    SocketChannel channel =
        socket == null ? SocketChannel.open() : SocketChannel.open(StandardProtocolFamily.UNIX);
    ReplyWatchdog watch = ReplyWatchdog.start(channel, replyTimeout);
    try {
      if (socket == null) {
        InetSocketAddress server = new InetSocketAddress(address.host(), address.port());
        channel.socket().connect(server, CONNECT_MILLIS);
        channel.socket().setTcpNoDelay(true);
      } else {
        channel.connect(UnixDomainSocketAddress.of(socket));
      }
      connected.run();
      DataInputStream in = input(Channels.newInputStream(channel));
      DataOutputStream out = output(Channels.newOutputStream(channel));
      ClientHandshake handshake = new ClientHandshake(in, out);
      handshake.greet();
      if (address.tls()) {
        handshake.startTls();
        Socket encrypted = TlsIdentity.connect(channel.socket(), address);
        in = input(encrypted.getInputStream());
        out = output(encrypted.getOutputStream());
        handshake = handshake.continueOn(in, out);
      }
      ClientConnection opened =
          new ClientConnection(watch, in, out, handshake.choose(address.export(), bitmap));
      watch.expectReplyWhile(() -> !opened.pending.isEmpty());
      // A virtual thread would be parked and rescheduled whenever the socket runs empty.
      Thread.ofPlatform().daemon().name("nbd-client").start(opened::receive);
      return opened;
    } catch (IOException e) {
      watch.close();
      throw watch.explain(e);
    } catch (RuntimeException e) {
      watch.close();
      throw e;
    }
  }

  private static DataInputStream input(InputStream in) {
    return new DataInputStream(new BufferedInputStream(in, 1 << 16));
  }

  private static DataOutputStream output(OutputStream out) {
    return new DataOutputStream(new BufferedOutputStream(out, 1 << 12));
  }

  ExportInfo exportInfo() {
    return exportInfo;
  }

  void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    execute(Protocol.CMD_READ, new ClientRequest(offset, length, target, targetOffset), NO_DATA);
  }

  int send(int command, long offset, byte[] data) throws IOException {
    execute(command, new ClientRequest(offset, data.length, null, 0), data);
    return data.length;
  }

  /** Queries the block status in each context. A reply may cover more or less than the range. */
  Map<Integer, List<Extent>> extents(long offset, int length) throws IOException {
    ClientRequest request = new ClientRequest(offset, length, null, 0);
    execute(Protocol.CMD_BLOCK_STATUS, request, NO_DATA);
    return request.extents();
  }

  private void execute(int command, ClientRequest request, byte[] data) throws IOException {
    long cookie = cookies.incrementAndGet();
    pending.put(cookie, request);
    try {
      write(command, cookie, request.offset(), request.length(), data);
    } catch (IOException e) {
      watch.close(); // the receiver fails all requests once it has stopped writing to their arrays
    }
    IOException failure = broken;
    if (failure != null) {
      throw failure;
    }
    request.await();
    pending.remove(cookie); // the receiver may do so only after the caller has disconnected
  }

  private void write(int command, long cookie, long offset, int length, byte[] data)
      throws IOException {
    synchronized (out) {
      out.writeInt(Protocol.REQUEST_MAGIC);
      out.writeShort(0);
      out.writeShort(command);
      out.writeLong(cookie);
      out.writeLong(offset);
      out.writeInt(length);
      out.write(data);
      out.flush();
    }
  }

  /** Tells the server that this client will not reconnect, unless that could block. */
  void requestDisconnect() {
    try {
      if (pending.isEmpty()) {
        write(Protocol.CMD_DISC, 0, 0, 0, NO_DATA);
      }
    } catch (IOException e) {
      DebugLog.ignored("the NBD connection has already ended", e);
    }
  }

  private void receive() {
    try {
      while (true) {
        receiveReply();
        watch.replyReceived();
      }
    } catch (IOException | RuntimeException | Error e) {
      watch.close();
      IOException failure =
          watch.explain(e instanceof IOException known ? known : new IOException(e));
      broken = failure;
      pending.values().forEach(each -> each.fail(failure));
    }
  }

  private void receiveReply() throws IOException {
    int magic = in.readInt();
    boolean isSimple = magic == Protocol.SIMPLE_REPLY_MAGIC;
    if (!isSimple && (magic != Protocol.STRUCTURED_REPLY_MAGIC || !exportInfo.structured())) {
      throw new IOException("the NBD server violated the protocol");
    }
    int word = in.readInt(); // the error of a simple reply, or the flags and type of a chunk
    long cookie = in.readLong();
    ClientRequest request = pending.get(cookie);
    if (request == null) {
      throw new IOException("the NBD server replied to a request that was never sent");
    }
    if (isSimple) {
      request.readSimpleReply(in, word);
    } else {
      request.readChunk(in, word & 0xFFFF, in.readInt());
    }
    if (isSimple || (word >>> Short.SIZE & Protocol.REPLY_FLAG_DONE) != 0) {
      request.finish();
      pending.remove(cookie);
    }
  }

  @Override
  public void close() {
    watch.close();
  }
}
