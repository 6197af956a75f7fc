package io.intarsia.boot.machine;

import io.intarsia.library.error.LibraryException;

/** A version needs a kind of machine that is not offered. It may well boot elsewhere. */
public final class UnsupportedGuestException extends LibraryException {
  UnsupportedGuestException(String message) {
    super(message);
  }
}
