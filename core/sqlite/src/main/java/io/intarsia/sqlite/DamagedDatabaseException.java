package io.intarsia.sqlite;

import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A file is not a database, or is damaged. */
public final class DamagedDatabaseException extends IOException {
  public DamagedDatabaseException(Path file, @Nullable String what, @Nullable Throwable cause) {
    super(file + " is damaged: " + what, cause);
  }
}
