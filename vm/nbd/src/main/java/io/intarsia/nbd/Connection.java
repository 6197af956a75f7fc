package io.intarsia.nbd;

import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** One client connection, from the handshake to the disconnect. */
final class Connection {
  private final ClientChannel wire;
  private final OpenExports exports;
  private final Buffers buffers;
  private final Consumer<String> log;
  private final HandshakeTimer timer = new HandshakeTimer();
  private volatile @Nullable Transmission transmission;

  Connection(SocketChannel channel, OpenExports exports, Buffers buffers, Consumer<String> log) {
    this.wire = new ClientChannel(channel);
    this.exports = exports;
    this.buffers = buffers;
    this.log = log;
  }

  /** Serves the client and returns when it is gone. */
  void serve(@Nullable TlsIdentity identity) {
    try (wire) {
      Session session = new Handshake(wire, exports, identity, timer).run();
      if (session != null) {
        transmit(session);
      }
    } catch (SSLException e) {
      log.accept("TLS handshake with a client failed: " + e.getMessage());
    } catch (IOException e) {
      DebugLog.event("an NBD client disconnected: {}", e);
      // The client disconnected or timed out.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void transmit(Session session) throws InterruptedException {
    Transmission transmitting = new Transmission(wire, session, buffers);
    transmission = transmitting;
    try {
      transmitting.run();
    } finally {
      exports.release(session.handle(), transmitting.disconnect());
    }
  }

  /** Disconnects a slow client. When the server is {@code full}, the handshake limit is a tenth. */
  void checkTime(Limits limits, boolean full) {
    boolean late =
        transmission == null
            ? timer.nanos() > limits.handshake().dividedBy(full ? 10 : 1).toNanos()
            : buffers.hasWaiters() && wire.isStalled(limits.stall().toNanos());
    if (late) {
      wire.abort();
    }
  }

  /** Finishes the requests in flight until the deadline, then disconnects. */
  void finish(long deadlineNanos) {
    Transmission transmitting = transmission;
    if (transmitting != null) {
      transmitting.finish(deadlineNanos);
    }
    wire.abort();
  }
}
