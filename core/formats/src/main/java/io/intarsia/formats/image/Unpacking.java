package io.intarsia.formats.image;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.io.InputStream;

/**
 * Puts what can only be read from its first byte to its last where it can be read at any place,
 * such as a compressed disk.
 */
@FunctionalInterface
public interface Unpacking {

  /**
   * Reads a stream to its end.
   *
   * @param in stays open
   * @param description of what comes out
   * @return closed by the caller, and gone then
   */
  ByteSource unpack(InputStream in, String description) throws IOException;

  /** Refuses, for callers that have no room. */
  static Unpacking none() {
    return (_, description) -> {
      throw new UnsupportedException(description, "it is compressed; decompress it first");
    };
  }
}
