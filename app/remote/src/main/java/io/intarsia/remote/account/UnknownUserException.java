package io.intarsia.remote.account;

import io.intarsia.library.error.LibraryException;

/** Authentication failed. */
public final class UnknownUserException extends LibraryException {
  public UnknownUserException(String message) {
    super(message);
  }
}
