package io.intarsia.remote.client;

import io.intarsia.bytes.text.DurationText;
import io.intarsia.library.error.LibraryException;
import java.net.SocketException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** A failure to reach the server or start a call that may succeed if retried. */
final class TransientException extends LibraryException {
  private final int afterSeconds;
  private final boolean isBusy;

  private TransientException(
      String message, int afterSeconds, boolean isBusy, @Nullable Throwable cause) {
    super(message, cause);
    this.afterSeconds = afterSeconds;
    this.isBusy = isBusy;
  }

  /**
   * The server is overloaded.
   *
   * @param afterSeconds its Retry-After value, or 0
   */
  static TransientException busy(String message, int afterSeconds) {
    return new TransientException(message, afterSeconds, true, null);
  }

  static TransientException unreachable(
      ServerAddress address, String reason, @Nullable Throwable cause) {
    return new TransientException(
        "cannot connect to the server at " + address + ": " + reason, 0, false, cause);
  }

  static TransientException silent(ServerAddress address, Duration timeout) {
    return new TransientException(
        "the server at %s has not responded for %s; check the network, the server and its disk"
            .formatted(address, DurationText.of(timeout)),
        0,
        false,
        new SocketException("timed out"));
  }

  /** The server no longer knows the call that a request belongs to. */
  static TransientException unknownCall(ServerAddress address) {
    return new TransientException(
        "the server at "
            + address
            + " lost track of the request after a restart or a long network outage; check whether the operation completed before you try again",
        0,
        false,
        new SocketException("call reset"));
  }

  int afterSeconds() {
    return afterSeconds;
  }

  boolean isBusy() {
    return isBusy;
  }
}
