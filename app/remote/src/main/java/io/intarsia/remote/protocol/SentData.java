package io.intarsia.remote.protocol;

import io.intarsia.bytes.BulkInputStream;
import java.io.IOException;
import java.io.InputStream;

/** The bytes that follow a call, sent as data messages and terminated by an empty one. */
public final class SentData extends BulkInputStream {
  private final Wire wire;
  private int left;
  private boolean ended;

  /**
   * @param wire positioned at the first data message
   */
  public SentData(Wire wire) {
    this.wire = wire;
  }

  public static void send(InputStream in, Wire wire) throws IOException {
    byte[] part = new byte[Wire.MAX_DATA];
    int length;
    do {
      length = in.readNBytes(part, 0, part.length);
      wire.sendData(part, 0, length);
    } while (length == part.length);
    if (length > 0) {
      wire.sendData(part, 0, 0);
    }
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    if (left == 0 && !ended) {
      if (!Wire.DATA.equals(wire.next())) {
        throw new MalformedMessageException("the request data is truncated");
      }
      left = wire.dataLength();
      ended = left == 0;
    }
    if (ended) {
      return -1;
    }
    int part = Math.min(left, length);
    wire.data(target, offset, part);
    left -= part;
    return part;
  }
}
