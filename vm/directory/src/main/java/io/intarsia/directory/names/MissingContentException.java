package io.intarsia.directory.names;

import java.io.IOException;

/** No file uses this content any more. */
public final class MissingContentException extends IOException {
  MissingContentException(long id) {
    super("content " + id + " is missing from the directory database");
  }
}
