package io.intarsia.sqlite;

import java.io.IOException;
import java.nio.file.Path;

/** Another process has the database locked exclusively. */
public final class InUseException extends IOException {
  InUseException(Path file, Throwable cause) {
    super(file + " is in use by another process", cause);
  }
}
