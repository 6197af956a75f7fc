package io.intarsia.packages.files;

import java.io.IOException;

/** A file is malformed or too large. */
public final class InvalidFileException extends IOException {
  public InvalidFileException(String message) {
    super(message);
  }
}
