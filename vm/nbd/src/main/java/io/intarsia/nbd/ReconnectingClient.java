package io.intarsia.nbd;

import io.intarsia.bytes.IoFunction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.error.LibraryException;
import io.intarsia.nbd.ClientHandshake.ExportInfo;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.time.Duration;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** A client that reconnects and retries failed requests. Thread-safe. */
final class ReconnectingClient implements Closeable {
  /** Attempts for a request that the server answers with an error. */
  private static final int MAX_ATTEMPTS = 10;

  private static final long PAUSE_MILLIS = 20;
  private static final long RECONNECT_MILLIS = 250;

  private final NbdAddress address;
  private final Timeout timeout;
  private final ExportInfo exportInfo;
  private volatile ClientConnection connection;
  private volatile @Nullable IOException fatalError;

  /** The timeouts for a reply ({@code silence}) and for reconnecting (zero: do not reconnect). */
  record Timeout(Duration silence, Duration restart) {
    static final Timeout DEFAULT = new Timeout(Duration.ofMinutes(2), Duration.ofMinutes(1));
    static final Timeout ONE_CONNECTION = new Timeout(DEFAULT.silence, Duration.ZERO);
  }

  /** Connects, or throws {@link LibraryException}. A bitmap requires a single connection. */
  ReconnectingClient(
      NbdAddress address, @Nullable String bitmap, Timeout timeout, RemoteDisk.Connected connected)
      throws IOException {
    this.address = address;
    this.timeout = timeout;
    try {
      this.connection = ClientConnection.open(address, bitmap, timeout.silence, connected);
    } catch (LibraryException e) {
      throw e;
    } catch (SSLException e) {
      throw new LibraryException(
          "TLS handshake with "
              + address.server()
              + " failed: "
              + reason(e)
              + (e.getCause() instanceof CertificateException
                  ? "; for a private CA, set SSL_CERT_FILE or add ?tls-certificates=DIR to the URI"
                  : ""),
          e);
    } catch (IOException e) {
      throw new LibraryException(
          "cannot connect to the NBD server at " + address.server() + ": " + reason(e), e);
    }
    this.exportInfo = connection.exportInfo();
  }

  ExportInfo exportInfo() {
    return exportInfo;
  }

  /** Whether the connection is lost for good. */
  boolean isGone() {
    return fatalError != null;
  }

  /** Retries until there is a reply or the timeout expires. */
  <T> T execute(IoFunction<ClientConnection, T> call) throws IOException {
    int errors = 0;
    Long brokenSince = null;
    while (true) {
      ClientConnection open = connection;
      try {
        return call.apply(open);
      } catch (InterruptedIOException e) {
        throw e;
      } catch (LibraryException e) {
        if (++errors == MAX_ATTEMPTS) {
          throw e;
        }
        DebugLog.retry("the NBD server returned an error", e);
        pause(errors * PAUSE_MILLIS);
      } catch (IOException e) {
        DebugLog.retry("the NBD connection broke", e);
        brokenSince = brokenSince == null ? System.nanoTime() : brokenSince;
        replace(open, e, brokenSince);
      }
    }
  }

  /**
   * Reconnects, unless another thread already has. A permanent failure is reported to all threads.
   */
  private synchronized void replace(ClientConnection broken, IOException cause, long sinceNanos)
      throws IOException {
    IOException problem = cause;
    while (fatalError == null && connection == broken) {
      if (System.nanoTime() - sinceNanos >= timeout.restart.toNanos()) {
        fatalError =
            new LibraryException(
                "lost the connection to the NBD server at "
                    + address.server()
                    + ": "
                    + reason(problem),
                problem);
        break;
      }
      pause(RECONNECT_MILLIS);
      try {
        connection = reconnect();
      } catch (LibraryException e) {
        fatalError = e;
      } catch (IOException e) {
        DebugLog.event("cannot reconnect to the NBD server: {}", e);
        problem = e;
      }
    }
    IOException end = fatalError;
    if (end != null) {
      connection.close();
      throw end;
    }
  }

  private ClientConnection reconnect() throws IOException {
    ClientConnection again = ClientConnection.open(address, null, timeout.silence, () -> {});
    long size = again.exportInfo().size();
    if (size != exportInfo.size()) {
      again.close();
      throw new LibraryException(
          "the size of the disk at "
              + address.server()
              + " changed from "
              + exportInfo.size()
              + " bytes to "
              + size);
    }
    return again;
  }

  private static String reason(IOException e) {
    return e.getMessage() == null ? "connection closed by the server" : e.getMessage();
  }

  private static void pause(long millis) throws InterruptedIOException {
    Waits.await("the NBD server", () -> Thread.sleep(millis));
  }

  @Override
  public void close() throws IOException {
    fatalError = new ClosedChannelException();
    if (address.socket() == null) { // another process may have to keep a Unix socket connected
      connection.requestDisconnect();
    }
    connection.close();
  }
}
