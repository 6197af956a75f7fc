package io.intarsia.remote.client;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.protocol.RoundTrip;
import io.intarsia.remote.ssh.SshAddress;
import io.intarsia.remote.ssh.SshLogin;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import jdk.net.ExtendedSocketOptions;
import org.jspecify.annotations.Nullable;

/**
 * A connection pool for one server. TCP connections are reused to avoid handshakes. TCP keepalive
 * detects a dead peer sooner than the {@link Timeouts} do. Thread-safe.
 */
final class Connections implements AutoCloseable {
  private static final int CONNECT_MILLIS = 10_000;
  private static final int KEEPALIVE_IDLE_SECONDS = 30;
  private static final int KEEPALIVE_INTERVAL_SECONDS = 10;
  private static final int KEEPALIVE_PROBES = 3;
  private static final int MAX_IDLE = 8;

  private static final int MIN_REQUEST_BYTES = 256 << 10;

  /**
   * Both loopback addresses, whatever the resolver says: the server may listen on either (RFC 6761,
   * section 6.3).
   */
  private static final InetAddress[] LOCALHOST = {
    InetAddress.ofLiteral("127.0.0.1"), InetAddress.ofLiteral("::1")
  };

  private final ServerAccess access;
  private final Deque<Connection> idle = new ArrayDeque<>();
  private final @Nullable SshLogin ssh;
  private final Trust trust;
  private final Timeouts timeouts;
  private final Outage outage;
  private volatile boolean hasAnswered;
  private volatile boolean wantsCompression;
  private volatile int requestBytes = MIN_REQUEST_BYTES;

  Connections(ServerAccess access, Timeouts timeouts) {
    this.access = access;
    this.timeouts = timeouts;
    this.outage = new Outage(timeouts.outage(), System::nanoTime);
    this.trust = new Trust(access.caFile());
    SshAddress sshAddress = access.address().ssh();
    SshLogin.Limits limits =
        new SshLogin.Limits(timeouts.stall(), timeouts.relogin(), timeouts.silence());
    this.ssh = sshAddress == null ? null : new SshLogin(sshAddress, access.sshCommand(), limits);
  }

  /** Asks the server to compress the data of later calls, unless it is on a Unix socket. */
  void askForCompression() {
    wantsCompression = access.address().socket() == null;
  }

  boolean wantsCompression() {
    return wantsCompression || ssh != null;
  }

  Timeouts timeouts() {
    return timeouts;
  }

  Outage outage() {
    return outage;
  }

  ServerAccess access() {
    return access;
  }

  /** Whether the server has answered a {@link RoundTrip}. */
  boolean hasAnswered() {
    return hasAnswered;
  }

  void onResponse(ResponseHead head) {
    outage.ended();
    if (head.callState() != null) {
      hasAnswered = true;
    }
  }

  /** How much a resumable call buffers before it sends a round trip. */
  int requestBytes() {
    return requestBytes;
  }

  /**
   * Adapts {@link #requestBytes} to the link. Network buffers hide the progress of an upload, so a
   * round trip must arrive well within the timeout.
   */
  void adaptRequestSize(Duration took) {
    boolean isFast = took.compareTo(timeouts.silence().dividedBy(16)) < 0;
    int adapted = isFast ? 2 * requestBytes : requestBytes / 2;
    requestBytes = Math.clamp(adapted, MIN_REQUEST_BYTES, ResumableExchange.MAX_BODY_BYTES);
  }

  /**
   * Returns a connection for exclusive use.
   *
   * @throws LibraryException if the server is unreachable or not trusted
   */
  Connection take(Watchdog.Limit limit) throws IOException {
    if (ssh != null) {
      synchronized (ssh) { // threads that waited for a failed login must see that failure
        return attempt(() -> Connection.of(ssh.open(), limit));
      }
    }
    return attempt(() -> {
      Connection reused = takeIdle();
      if (reused != null) {
        reused.setLimit(limit);
        return reused;
      }
      Path socket = access.address().socket();
      return socket == null ? connect(limit) : connect(socket, limit);
    });
  }

  private Connection attempt(Retries.Attempt<Connection> connecting) throws IOException {
    outage.check();
    long began = System.nanoTime();
    try {
      return Objects.requireNonNull(connecting.run());
    } catch (IOException e) {
      outage.failed(e, began);
      throw e;
    }
  }

  private synchronized @Nullable Connection takeIdle() throws IOException {
    Connection next = idle.pollLast();
    while (next != null && next.isStale()) {
      next.close();
      next = idle.pollLast();
    }
    return next;
  }

  synchronized void release(Connection connection) throws IOException {
    if (!connection.isReusable() || idle.size() == MAX_IDLE) {
      connection.close();
      return;
    }
    connection.markIdle();
    idle.addLast(connection);
  }

  /** Closes idle connections, and logs out of SSH. */
  @Override
  public synchronized void close() throws IOException {
    if (ssh != null) {
      ssh.close();
    }
    for (Connection each = idle.pollFirst(); each != null; each = idle.pollFirst()) {
      each.close();
    }
  }

  private static Connection connect(Path socket, Watchdog.Limit limit) throws IOException {
    try {
      return Connection.to(socket, limit);
    } catch (LibraryException e) {
      throw e;
    } catch (IOException e) {
      throw new LibraryException(
          "cannot connect to the server at '"
              + socket
              + "': "
              + (Files.exists(socket) ? e.getMessage() : "the socket does not exist")
              + "; start a server with 'intarsia serve --socket "
              + socket
              + "'",
          e);
    }
  }

  private Connection connect(Watchdog.Limit limit) throws IOException {
    ServerAddress address = access.address();
    WebProxy proxy = access.proxy();
    String host = proxy == null ? address.host() : proxy.host();
    InetAddress[] all;
    try {
      all = host.equalsIgnoreCase("localhost") ? LOCALHOST : InetAddress.getAllByName(host);
    } catch (UnknownHostException e) {
      throw new LibraryException(
          "cannot resolve the host name '"
              + host
              + "'"
              + (proxy == null ? "" : ", the proxy for " + address),
          e);
    }
    IOException failure = null;
    for (InetAddress each : all) {
      requireSecureTransport(proxy == null && each.isLoopbackAddress());
      Socket socket = new Socket();
      try {
        int port = proxy == null ? address.port() : proxy.port();
        return Connection.of(connect(socket, new InetSocketAddress(each, port)), socket, limit);
      } catch (SSLException e) {
        socket.close();
        throw new LibraryException(Trust.reason(address, e), e);
      } catch (LibraryException e) {
        socket.close();
        throw e;
      } catch (IOException e) {
        DebugLog.ignored("cannot connect to one of the server's addresses", e);
        socket.close();
        failure = failure == null ? e : failure;
      }
    }
    throw TransientException.unreachable(
        address, (proxy == null ? "" : "proxy " + proxy + ": ") + reason(failure), failure);
  }

  /** Refuses to send a token unencrypted to another host. */
  private void requireSecureTransport(boolean isLoopback) throws LibraryException {
    if (!access.address().tls() && !isLoopback && !access.allowsPlaintext()) {
      throw new LibraryException(
          "refusing to send your token and disks unencrypted to "
              + access
              + "; use https://, or set INTARSIA_INSECURE=1 on a trusted network");
    }
  }

  /** Returns the socket, or a TLS socket on top of it. */
  private Socket connect(Socket socket, InetSocketAddress target) throws IOException {
    socket.setOption(StandardSocketOptions.TCP_NODELAY, true);
    socket.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_IDLE_SECONDS);
    socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, KEEPALIVE_INTERVAL_SECONDS);
    socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, KEEPALIVE_PROBES);
    socket.connect(target, CONNECT_MILLIS);
    if (!access.address().tls()) {
      return socket;
    }
    if (access.proxy() != null) {
      tunnel(socket, access.proxy());
    }
    SSLSocket secured =
        (SSLSocket)
            trust
                .sockets()
                .createSocket(socket, access.address().host(), access.address().port(), true);
    SSLParameters parameters = secured.getSSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    secured.setSSLParameters(parameters);
    secured.setSoTimeout(CONNECT_MILLIS);
    secured.startHandshake();
    secured.setSoTimeout(0);
    return secured;
  }

  /** Opens a tunnel through a proxy (RFC 9110, section 9.3.6). */
  private void tunnel(Socket socket, WebProxy proxy) throws IOException {
    ServerAddress address = access.address();
    String target = address.toString().contains("[") ? "[" + address.host() + "]" : address.host();
    String authority = target + ":" + address.port();
    socket
        .getOutputStream()
        .write(
            ("CONNECT "
                    + authority
                    + " HTTP/1.1\r\nHost: "
                    + authority
                    + proxy.authorization()
                    + "\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII));
    socket.setSoTimeout(CONNECT_MILLIS);
    int status = ResponseHead.read(socket.getInputStream(), address).status();
    if (status / 100 != 2) {
      throw new LibraryException(
          "the proxy "
              + proxy
              + " did not open a tunnel to "
              + address
              + " (HTTP "
              + status
              + "): "
              + (status == HttpURLConnection.HTTP_PROXY_AUTH
                  ? "put your user name and password in https_proxy, as in http://NAME:PASSWORD@"
                      + proxy
                  : "to bypass the proxy, add the host to no_proxy"));
    }
  }

  private static String reason(@Nullable IOException e) {
    return switch (e) {
      case null -> "the host has no IP address";
      case SocketTimeoutException _ -> "connection timed out";
      case ConnectException _ -> "connection refused";

      default -> String.valueOf(e.getMessage());
    };
  }
}
