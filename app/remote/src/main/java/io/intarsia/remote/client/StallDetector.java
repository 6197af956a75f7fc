package io.intarsia.remote.client;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.text.DurationText;
import io.intarsia.library.error.LibraryException;
import io.intarsia.remote.protocol.Operation;
import io.intarsia.remote.protocol.Protocol;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;

/**
 * Decides whether to keep waiting for a silent server. A server that sends {@link Protocol#WORKING}
 * is silent only if the call is stuck. An older one is also silent throughout a long gc or
 * verification, so it is given time for as long as it answers a probe.
 *
 * @param isProbe whether the waiting call is itself the probe
 */
record StallDetector(Connections connections, boolean isProbe) {

  /** For a connection that carries a whole call. */
  Watchdog.Limit forCall() {
    return new Watchdog.Limit(stallTimeout(), this::callStalled);
  }

  /** For a round trip of a resumable call, which the server answers within seconds. */
  Watchdog.Limit forRoundTrip() {
    Timeouts timeouts = connections.timeouts();
    return new Watchdog.Limit(
        isProbe ? timeouts.probe() : timeouts.silence(), this::roundTripTimedOut);
  }

  Duration stallTimeout() {
    return isProbe ? connections.timeouts().probe() : connections.timeouts().stall();
  }

  /**
   * Handles a call without a message for {@link #stallTimeout}.
   *
   * @throws LibraryException unless the server may still be working
   */
  void callStalled() throws LibraryException {
    // The probe's response may be the first, which reveals what the server supports.
    if (isProbe
        || connections.sendsHeartbeat()
        || !answersProbe()
        || connections.sendsHeartbeat()) {
      throw connections
          .outage()
          .giveUp(
              "%s has made no progress for %s; check the disk and the running commands on that host"
                  .formatted(
                      connections.access(), DurationText.of(connections.timeouts().stall())));
    }
  }

  private void roundTripTimedOut() throws IOException {
    TransientException timeout =
        TransientException.silent(connections.access().address(), connections.timeouts().silence());
    if (isProbe || (!isResumable() && !answersProbe())) {
      throw connections.outage().giveUp(String.valueOf(timeout.getMessage()));
    }
    if (isResumable()) {
      connections.outage().failed(timeout);
      throw timeout;
    }
  }

  private boolean isResumable() {
    return Boolean.TRUE.equals(connections.supportsResumableCalls());
  }

  /** The probe changes nothing, but it begins a session, and so hangs with the store's disk. */
  private boolean answersProbe() {
    Operation missing = Operation.TRANSFER_MISSING;
    Object[] nothing = {List.of(), InputStream.nullInputStream()};
    RemoteCall probe =
        new RemoteCall(new StallDetector(connections, true), missing, nothing, new HashSet<>());
    try {
      probe.run();
      return true;
    } catch (IOException e) {
      DebugLog.ignored("the server did not answer a probe", e);
      return probe.wasRefused();
    }
  }
}
