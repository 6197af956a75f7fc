package io.intarsia.nbd;

import java.io.IOException;
import java.nio.channels.SocketChannel;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** One client from its first byte to its last. */
final class Connection {
  private final Wire wire;
  private final OpenExports exports;
  private final Buffers buffers;
  private final Consumer<String> log;
  private final ClientTime time = new ClientTime();
  private volatile @Nullable Transmission transmission;

  Connection(SocketChannel channel, OpenExports exports, Buffers buffers, Consumer<String> log) {
    this.wire = new Wire(channel);
    this.exports = exports;
    this.buffers = buffers;
    this.log = log;
  }

  /** Serves the client and returns when it is gone. */
  void serve(@Nullable TlsIdentity identity) {
    try (wire) {
      Session session = new Handshake(wire, exports, identity, time).run();
      if (session != null) {
        transmit(session);
      }
    } catch (SSLException e) {
      log.accept("TLS handshake with a client failed: " + e.getMessage());
    } catch (IOException e) {
      // It hung up, or was too slow.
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
      exports.release(session.export());
    }
  }

  /** Disconnects a slow client. When the server is {@code full}, the handshake limit is a tenth. */
  void checkTime(Limits limits, boolean full) {
    boolean late =
        transmission == null
            ? time.nanos() > limits.handshake().dividedBy(full ? 10 : 1).toNanos()
            : buffers.areShort() && wire.isStalled(limits.stall().toNanos());
    if (late) {
      wire.cut();
    }
  }

  /** Finishes the requests in flight until the deadline, then disconnects. */
  void finish(long deadlineNanos) {
    Transmission transmitting = transmission;
    if (transmitting != null) {
      transmitting.finish(deadlineNanos);
    }
    wire.cut();
  }
}
