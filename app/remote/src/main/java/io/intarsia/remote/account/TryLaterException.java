package io.intarsia.remote.account;

import io.intarsia.library.error.LibraryException;

/** The operation is rate-limited and can be retried later. */
public final class TryLaterException extends LibraryException {
  public TryLaterException(String message) {
    super(message);
  }
}
