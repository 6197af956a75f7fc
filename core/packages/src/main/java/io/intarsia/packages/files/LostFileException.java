package io.intarsia.packages.files;

import java.io.IOException;

/** A file's or directory's data is unavailable, perhaps only for now. */
public final class LostFileException extends IOException {
  public LostFileException(String message, Throwable cause) {
    super(message, cause);
  }
}
