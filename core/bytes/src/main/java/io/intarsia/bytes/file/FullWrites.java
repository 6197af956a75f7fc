package io.intarsia.bytes.file;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/** Writes whole buffers, since a channel may write only part of one. */
public final class FullWrites {
  private FullWrites() {}

  public static void write(FileChannel file, ByteBuffer bytes, long place) throws IOException {
    long at = place;
    while (bytes.hasRemaining()) {
      at += file.write(bytes, at);
    }
  }
}
