package io.intarsia.packages.files;

import java.io.IOException;

/** A file is malformed or too large. */
public final class InvalidFileException extends IOException {
  private static final long serialVersionUID = 1L;

  public InvalidFileException(String message) {
    super(message);
  }
}
