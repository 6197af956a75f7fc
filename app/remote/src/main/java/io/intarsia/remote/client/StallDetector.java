package io.intarsia.remote.client;

import io.intarsia.bytes.text.DurationText;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.protocol.Protocol;
import java.io.IOException;
import java.time.Duration;

/**
 * Ends the wait for a silent server. A server sends {@link Protocol#WORKING} while a call advances,
 * so it is silent only if the call is stuck.
 */
record StallDetector(Connections connections) {
  /** For a connection that carries a whole call. */
  Watchdog.Limit forCall() {
    return new Watchdog.Limit(stallTimeout(), this::callStalled);
  }

  /** For a round trip of a resumable call, which the server answers within seconds. */
  Watchdog.Limit forRoundTrip() {
    return new Watchdog.Limit(connections.timeouts().silence(), this::roundTripTimedOut);
  }

  Duration stallTimeout() {
    return connections.timeouts().stall();
  }

  /** The error for a call without a message for {@link #stallTimeout}. */
  LibraryException callStalled() {
    return connections
        .outage()
        .giveUp(
            "%s has made no progress for %s; check the disk and the running commands on that host"
                .formatted(connections.access(), DurationText.of(stallTimeout())));
  }

  private IOException roundTripTimedOut() {
    TransientException timeout =
        TransientException.silent(connections.access().address(), connections.timeouts().silence());
    if (!connections.hasAnswered()) {
      return connections.outage().giveUp(String.valueOf(timeout.getMessage()));
    }
    connections.outage().failed(timeout);
    return timeout;
  }
}
