package io.intarsia.packages.files;

import java.io.IOException;

/** Bytes of a file or a directory are not there, though others may find them another time. */
public final class LostFileException extends IOException {
  private static final long serialVersionUID = 1L;

  public LostFileException(String message, Throwable cause) {
    super(message, cause);
  }
}
