package io.intarsia.remote.protocol;

import io.intarsia.library.error.LibraryException;

/** The store of a server is damaged. */
public final class DamagedRemotelyException extends LibraryException {
  private static final long serialVersionUID = 1L;

  public DamagedRemotelyException(String message) {
    super(message);
  }
}
