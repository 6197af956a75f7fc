package io.intarsia.boot.network;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** The stream format of QEMU's filter-redirector: each Ethernet frame follows its length. */
final class Frames {
  /** QEMU's NET_BUFSIZE. It closes the stream if it receives a longer frame. */
  private static final int MAX_BYTES = 4096 + 65536;

  private Frames() {}

  /** Skips frames that are too long. Ends only with an exception, also at the end of the stream. */
  static void readAll(InputStream stream, Consumer<byte[]> receiver) throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(stream, MAX_BYTES));
    while (true) {
      long length = Integer.toUnsignedLong(in.readInt());
      if (length > MAX_BYTES) {
        in.skipNBytes(length);
      } else {
        byte[] frame = new byte[(int) length];
        in.readFully(frame);
        receiver.accept(frame);
      }
    }
  }

  static void write(OutputStream out, byte[] frame) throws IOException {
    out.write(
        ByteBuffer.allocate(Integer.BYTES + frame.length).putInt(frame.length).put(frame).array());
    out.flush();
  }
}
