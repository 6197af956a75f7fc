package io.intarsia.bytes;

import java.io.IOException;

/** A read beyond the end of a source, due to a bad offset or a truncated source. */
public final class OutOfRangeException extends IOException {
  public OutOfRangeException(String description, long offset, long length, long size) {
    super(
        "%s: %d bytes at offset %d are outside its %d bytes"
            .formatted(description, length, offset, size));
  }
}
