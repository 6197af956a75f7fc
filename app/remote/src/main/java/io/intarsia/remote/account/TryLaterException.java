package io.intarsia.remote.account;

import io.intarsia.library.error.LibraryException;

/** Something that is allowed again after a while. */
public final class TryLaterException extends LibraryException {
  private static final long serialVersionUID = 1L;

  public TryLaterException(String message) {
    super(message);
  }
}
