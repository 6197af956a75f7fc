package io.intarsia.cluster.peer.net;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.cluster.peer.Peers;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.range.ObjectRange;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.VirtualThreadPool;
import org.jspecify.annotations.Nullable;

/** Serves peers over encrypted messages, so any network is safe. Redirects when overloaded. */
public final class PeerServer implements AutoCloseable {
  static final String MESSAGE_PATH = "/message";

  private static final int MAX_CONNECTIONS = 2000;
  private static final long IDLE_MILLIS = TimeUnit.SECONDS.toMillis(60);

  /** A waiting request and the arrival of its bytes are both tasks; fewer could deadlock. */
  private static final int MAX_TASKS = 4 * MAX_CONNECTIONS;

  private final Server server = new Server(new VirtualThreadPool(MAX_TASKS));
  private final ServerConnector connector;
  private final PeerCipher cipher;
  private final Holdings holdings;
  private final Semaphore sending = new Semaphore(Peers.UPLOADS);

  public interface Holdings {
    /** A cached or in-flight range; otherwise null, unless {@code fetches} is set. */
    byte @Nullable [] get(ObjectRange range, boolean fetches) throws IOException;

    /** Notes that a node is being sent a range. */
    void gives(ObjectRange range, String asker);

    /** The nodes that received a range, to redirect to when busy. */
    List<String> receivers(ObjectRange range);

    Filter filter();

    /** Whether another node answers this one. */
    boolean reaches(String peer);

    /** Answers a {@linkplain NodeCalls message}; null if the node is not ready for that. */
    default byte @Nullable [] answer(byte[] message) throws IOException {
      return null;
    }
  }

  /** A filter. Its number changes with each state. It is positive. */
  public record Filter(long number, byte[] bytes) {}

  /** Starts listening, or throws {@link ClusterException}. */
  public PeerServer(InetSocketAddress address, Supplier<byte[]> secret, Holdings holdings)
      throws ClusterException {
    this.cipher = new PeerCipher(secret);
    this.holdings = holdings;
    HttpConfiguration configuration = new HttpConfiguration();
    configuration.setSendServerVersion(false);
    configuration.setRequestHeaderSize(2 << 10);
    connector = new ServerConnector(server, 1, 1, new HttpConnectionFactory(configuration));
    connector.setHost(address.getHostString());
    connector.setPort(address.getPort());
    connector.setIdleTimeout(IDLE_MILLIS);
    server.addConnector(connector);
    server.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, server));
    server.setHandler(
        new Handler.Abstract() {
          @Override
          public boolean handle(Request request, Response response, Callback callback) {
            answer(request, response, callback);
            return true;
          }
        });
    try {
      server.start();
    } catch (Exception e) {
      close();
      throw new ClusterException(
          "cannot listen for other nodes on "
              + address.getHostString()
              + ":"
              + address.getPort()
              + ": "
              + (e.getCause() == null ? e : e.getCause()).getMessage(),
          e);
    }
  }

  public int port() {
    return connector.getLocalPort();
  }

  private void answer(Request request, Response response, Callback callback) {
    byte[] sealed;
    PeerRequest decoded;
    byte[] message = new byte[0];
    try (InputStream in = Request.asInputStream(request)) {
      // Nothing long is read from a sender that has not proved to be a node.
      sealed =
          in.readNBytes(
              request.getHttpURI().getPath().equals(MESSAGE_PATH)
                  ? PeerCipher.sealedLength(PeerRequest.ForMessage.BYTES)
                  : PeerRequest.MAX_BYTES + 1);
      decoded = PeerRequest.decode(cipher.open(sealed, new byte[0]));
      if (decoded instanceof PeerRequest.ForMessage announced) {
        byte[] body = in.readNBytes(PeerCipher.sealedLength(announced.length()) + 1);
        message = cipher.open(body, sealed);
      }
    } catch (IOException e) {
      DebugLog.event("a peer's request was refused: {}", e);
      end(response, callback, HttpStatus.FORBIDDEN_403);
      return;
    }
    try {
      switch (decoded) {
        case PeerRequest.ForFilter asked -> {
          Filter filter = holdings.filter();
          if (filter.number == asked.known()) {
            end(response, callback, HttpStatus.NOT_FOUND_404);
          } else {
            byte[] answer =
                ByteBuffer.allocate(Long.BYTES + filter.bytes.length)
                    .putLong(filter.number)
                    .put(filter.bytes)
                    .array();
            send(response, callback, cipher.seal(answer, PeerCipher.salt(sealed)));
          }
        }
        case PeerRequest.ForHealth asked -> {
          boolean answers = asked.peer().isEmpty() || holdings.reaches(asked.peer());
          end(response, callback, answers ? HttpStatus.NO_CONTENT_204 : HttpStatus.NOT_FOUND_404);
        }
        case PeerRequest.ForRange asked -> range(asked, sealed, response, callback);
        case PeerRequest.ForMessage _ -> {
          request.addIdleTimeoutListener(_ -> false); // a commit takes its time
          byte[] reply = holdings.answer(message);
          if (reply == null) {
            end(response, callback, HttpStatus.NOT_FOUND_404);
          } else {
            send(response, callback, cipher.seal(reply, PeerCipher.salt(sealed)));
          }
        }
      }
    } catch (IOException | RuntimeException e) {
      DebugLog.failed("a peer's request", e);
      end(response, callback, HttpStatus.INTERNAL_SERVER_ERROR_500);
    }
  }

  private void range(
      PeerRequest.ForRange asked, byte[] sealed, Response response, Callback callback)
      throws IOException {
    byte[] bytes = holdings.get(asked.range(), asked.fetches());
    if (bytes == null) {
      end(response, callback, HttpStatus.NOT_FOUND_404);
      return;
    }
    byte[] context = PeerCipher.salt(sealed);
    if (!sending.tryAcquire()) {
      String others = String.join(" ", holdings.receivers(asked.range()));
      response.setStatus(HttpStatus.SERVICE_UNAVAILABLE_503);
      send(response, callback, cipher.seal(others.getBytes(StandardCharsets.UTF_8), context));
      return;
    }
    holdings.gives(asked.range(), asked.asker());
    send(
        response,
        Callback.from(callback, (Runnable) sending::release),
        cipher.seal(bytes, context));
  }

  private static void send(Response response, Callback callback, byte[] bytes) {
    response.getHeaders().put(HttpHeader.CONTENT_LENGTH, bytes.length);
    response.write(true, ByteBuffer.wrap(bytes), callback);
  }

  private static void end(Response response, Callback callback, int status) {
    response.setStatus(status);
    response.getHeaders().put(HttpHeader.CONTENT_LENGTH, 0);
    response.write(true, ByteBuffer.allocate(0), callback);
  }

  @Override
  public void close() {
    try {
      server.stop();
    } catch (Exception e) {
      return; // clients close any remaining connections
    }
  }
}
