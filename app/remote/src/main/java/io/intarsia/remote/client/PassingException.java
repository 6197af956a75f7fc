package io.intarsia.remote.client;

import io.intarsia.library.error.LibraryException;
import org.jspecify.annotations.Nullable;

/** The server did not begin what was asked for, and may do it later. */
final class PassingException extends LibraryException {
  private static final long serialVersionUID = 1L;

  private final int afterSeconds;
  private final boolean isBusy;

  private PassingException(
      String message, int afterSeconds, boolean isBusy, @Nullable Throwable cause) {
    super(message, cause);
    this.afterSeconds = afterSeconds;
    this.isBusy = isBusy;
  }

  /**
   * It has too much to do.
   *
   * @param afterSeconds when to ask again, as it says; 0 if it does not
   */
  static PassingException busy(String message, int afterSeconds) {
    return new PassingException(message, afterSeconds, true, null);
  }

  /** There was no connection. */
  static PassingException unreachable(
      ServerAddress address, String reason, @Nullable Throwable cause) {
    return new PassingException(
        "cannot connect to the server at " + address + ": " + reason, 0, false, cause);
  }

  /** It does not know the call that a request belongs to. */
  static PassingException forgotten(ServerAddress address) {
    return new PassingException(
        "the server at "
            + address
            + " was restarted, or dropped the call after minutes without contact: check whether"
            + " the operation completed, then try again",
        0,
        false,
        null);
  }

  int afterSeconds() {
    return afterSeconds;
  }

  boolean isBusy() {
    return isBusy;
  }
}
