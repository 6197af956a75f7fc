package io.intarsia.remote.client;

import io.intarsia.library.error.LibraryException;

/** The server does not know an operation, probably because it is of an earlier release. */
public final class UnknownOperationException extends LibraryException {
  private static final long serialVersionUID = 1L;

  UnknownOperationException(String message) {
    super(message);
  }
}
