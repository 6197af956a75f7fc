package io.intarsia.remote.protocol;

import io.intarsia.library.error.LibraryException;

/** The store of a server is damaged. */
public final class DamagedRemotelyException extends LibraryException {
  public DamagedRemotelyException(String message) {
    super(message);
  }
}
