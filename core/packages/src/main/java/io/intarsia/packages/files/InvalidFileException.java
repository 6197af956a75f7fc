package io.intarsia.packages.files;

import java.io.IOException;

/** A file does not hold what its name promises, or more of it than is read. */
public final class InvalidFileException extends IOException {
  private static final long serialVersionUID = 1L;

  public InvalidFileException(String message) {
    super(message);
  }
}
