package io.intarsia.server.page;

import io.intarsia.bytes.BulkInputStream;
import io.intarsia.remote.protocol.MalformedMessageException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/** The file in a form. End of stream is reported only after the closing boundary was verified. */
final class FilePart extends BulkInputStream {
  private final InputStream in;
  private final String end;
  private long left;
  private boolean isEnded;

  /**
   * @param length the file's length
   * @param end the bytes that must follow it
   */
  FilePart(InputStream in, long length, String end) {
    this.in = in;
    this.left = length;
    this.end = end;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    if (length == 0) {
      return 0;
    }
    if (left == 0) {
      requireEnd();
      return -1;
    }
    int read = in.read(target, offset, (int) Math.min(length, left));
    if (read < 0) {
      throw new EOFException("the upload was interrupted");
    }
    left -= read;
    return read;
  }

  private void requireEnd() throws IOException {
    if (isEnded) {
      return;
    }
    byte[] found = in.readNBytes(end.length());
    if (!new String(found, StandardCharsets.ISO_8859_1).equals(end)) {
      throw new MalformedMessageException("the file must be the last field of the form");
    }
    isEnded = true;
  }
}
