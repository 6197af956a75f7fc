package io.intarsia.formats.image;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.io.InputStream;

/** Makes a sequential stream, such as a compressed disk, randomly accessible. */
@FunctionalInterface
public interface Unpacking {

  /** Reads a stream to its end, leaving it open. Closing the result deletes the data. */
  ByteSource unpack(InputStream in, String description) throws IOException;

  /** Rejects all streams, for callers without temporary space. */
  static Unpacking none() {
    return (_, description) -> {
      throw new UnsupportedException(description, "the file is compressed; decompress it first");
    };
  }
}
