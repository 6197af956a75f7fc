package io.intarsia.nbd;

import io.intarsia.bytes.work.DiskServers;
import io.intarsia.bytes.work.Waits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An NBD server on one socket, with fixed limits: 64 MiB of request data and 1,000 clients. */
public final class NbdServer implements AutoCloseable {
  private static final int CHECKS_PER_TIMEOUT = 10;
  private static final int SEND_BUFFER_BYTES = 4 << 20;

  private final ServerSocketChannel listener;
  private final @Nullable TlsIdentity identity;
  private final Consumer<String> log;
  private final OpenExports exports;
  private final DiskServers servers;
  private final Limits limits;
  private final Buffers buffers;
  private final Semaphore clientSlots;
  private final Map<Connection, Thread> connections = new ConcurrentHashMap<>();
  private volatile boolean closed;

  private NbdServer(
      ServerSocketChannel listener,
      Exports exports,
      @Nullable ClientRecords records,
      @Nullable TlsIdentity identity,
      Consumer<String> log,
      Limits limits) {
    this.listener = listener;
    this.identity = identity;
    this.log = log;
    this.exports = new OpenExports(exports, records, log);
    this.servers = exports.diskServers();
    this.limits = limits;
    this.buffers = new Buffers(limits.buffers());
    this.clientSlots = new Semaphore(limits.clients());
  }

  /**
   * Starts serving exports whose names never change their meaning.
   *
   * @param listener closed by the caller, after the server
   * @param identity if not null, clients must use TLS
   * @param log receives a line for each failure, from any thread
   */
  public static NbdServer start(
      ServerSocketChannel listener,
      Exports exports,
      @Nullable TlsIdentity identity,
      Consumer<String> log) {
    return start(listener, exports, identity, log, Limits.DEFAULT);
  }

  /** Starts a server that records each client's disk, so that names may change. */
  public static NbdServer start(
      ServerSocketChannel listener,
      Exports exports,
      ClientRecords records,
      @Nullable TlsIdentity identity,
      Consumer<String> log) {
    return new NbdServer(listener, exports, records, identity, log, Limits.DEFAULT).startThreads();
  }

  static NbdServer start(
      ServerSocketChannel listener,
      Exports exports,
      @Nullable TlsIdentity identity,
      Consumer<String> log,
      Limits limits) {
    return new NbdServer(listener, exports, null, identity, log, limits).startThreads();
  }

  private NbdServer startThreads() {
    servers.started(this);
    Thread.ofVirtual().name("nbd-accept").start(this::accept);
    Thread.ofVirtual().name("nbd-time").start(this::watch);
    return this;
  }

  private void accept() {
    while (!closed) {
      clientSlots.acquireUninterruptibly();
      try {
        begin(listener.accept());
      } catch (IOException | OutOfMemoryError e) {
        clientSlots.release();
        if (!closed) {
          log.accept("cannot accept a connection: " + e.getMessage());
          pause();
        }
      }
    }
  }

  private void begin(SocketChannel client) throws IOException {
    try {
      if (closed) {
        throw new ClosedChannelException();
      }
      if (client.getLocalAddress() instanceof InetSocketAddress) {
        client.setOption(StandardSocketOptions.TCP_NODELAY, true);
        client.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
      } else {
        // TCP tunes its buffer itself. The default here is smaller than one reply.
        client.setOption(StandardSocketOptions.SO_SNDBUF, SEND_BUFFER_BYTES);
      }
      Connection connection = new Connection(client, exports, buffers, log);
      // A virtual thread would wait for its socket through another thread.
      Thread thread = Thread.ofPlatform().daemon().name("nbd").unstarted(() -> serve(connection));
      connections.put(connection, thread);
      try {
        thread.start();
      } catch (OutOfMemoryError e) {
        connections.remove(connection);
        throw e;
      }
    } catch (IOException | OutOfMemoryError e) {
      client.close();
      throw e;
    }
  }

  private void serve(Connection connection) {
    try {
      connection.serve(identity);
    } finally {
      connections.remove(connection);
      clientSlots.release();
    }
  }

  private void watch() {
    while (!closed) {
      pause();
      connections
          .keySet()
          .forEach(connection -> connection.checkTime(limits, clientSlots.hasQueuedThreads()));
    }
  }

  /** Sleeps for a fraction of the shortest timeout. */
  private void pause() {
    Waits.untilInterrupted(() -> Thread.sleep(limits.handshake().dividedBy(CHECKS_PER_TIMEOUT)));
  }

  /** Waits for the present clients to disconnect, and returns whether all of them have. */
  public boolean awaitDisconnection() {
    long deadline = System.nanoTime() + limits.shutdown().toNanos();
    try {
      for (Thread thread : connections.values()) {
        thread.join(Duration.ofNanos(deadline - System.nanoTime()));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return connections.isEmpty();
  }

  /** Stops accepting work, finishes the requests in flight, and flushes and closes all exports. */
  @Override
  public void close() {
    closed = true;
    long deadline = System.nanoTime() + limits.shutdown().toNanos();
    join(
        connections.keySet().stream()
            .map(each -> Thread.startVirtualThread(() -> each.finish(deadline)))
            .toList());
    // A request that still waits for the store gets no reply, so its client repeats it after
    // reconnecting.
    connections.keySet().forEach(each -> each.finish(System.nanoTime()));
    servers.stopping(this);
    join(connections.values());
    servers.stopped(this);
  }

  private static void join(Collection<Thread> threads) {
    threads.forEach(thread -> Waits.untilInterrupted(thread::join));
  }
}
