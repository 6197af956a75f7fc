package io.intarsia.maintain.system;

import io.intarsia.library.error.LibraryException;

/**
 * A change to a system has failed, and nothing shows that the host is at fault. The first line of
 * the message is the complete reason, with the remedy. Any others are a program's output.
 */
public final class BadChangeException extends LibraryException {
  private static final long serialVersionUID = 1L;

  public BadChangeException(String message) {
    super(message);
  }
}
