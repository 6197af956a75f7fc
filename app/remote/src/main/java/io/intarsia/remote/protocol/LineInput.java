package io.intarsia.remote.protocol;

import io.intarsia.bytes.BulkInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import org.jspecify.annotations.Nullable;

/**
 * Lines with binary data between them. Reading it as a stream yields the current line, without its
 * terminator. Once the underlying stream fails, its position is unknown, so later reads rethrow the
 * same exception.
 */
final class LineInput extends BulkInputStream {
  private static final int BUFFER_BYTES = 1 << 16;

  private final InputStream in;
  private final long maxLineBytes;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private int position;
  private int end;
  private boolean lineEnded = true;
  private long lineBytes;
  private @Nullable IOException failure;

  /**
   * @param maxLineBytes the maximum line length in bytes
   */
  LineInput(InputStream in, long maxLineBytes) {
    this.in = in;
    this.maxLineBytes = maxLineBytes;
  }

  /** Begins the next line; false at the end of the stream. */
  boolean nextLine() throws IOException {
    while (!lineEnded) {
      skip(Long.MAX_VALUE);
    }
    lineEnded = false;
    lineBytes = 0;
    return position < end || fill();
  }

  private boolean fill() throws IOException {
    end = Math.max(0, receive(buffer, 0, buffer.length));
    position = 0;
    return end > 0;
  }

  private int receive(byte[] target, int offset, int length) throws IOException {
    if (failure != null) {
      throw failure;
    }
    try {
      return in.read(target, offset, length);
    } catch (IOException e) {
      failure = e;
      throw e;
    }
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    if (lineEnded) {
      return -1;
    }
    if (position == end && !fill()) {
      throw new EOFException("the connection closed in the middle of a message");
    }
    int limit = Math.min(length, end - position);
    int n = 0;
    while (n < limit && buffer[position + n] != '\n') {
      n++;
    }
    System.arraycopy(buffer, position, target, offset, n);
    position += n;
    lineBytes += n;
    if (lineBytes > maxLineBytes) {
      throw new MalformedMessageException("a protocol message exceeds " + maxLineBytes + " bytes");
    }
    if (n < limit) {
      position++;
      lineEnded = true;
    }
    return n == 0 && lineEnded ? -1 : n;
  }

  /** Reads the binary data that follows a fully read line. */
  void bytes(byte[] target, int offset, int length) throws IOException {
    int buffered = Math.min(length, end - position);
    System.arraycopy(buffer, position, target, offset, buffered);
    position += buffered;
    for (int done = buffered; done < length; ) {
      int n = receive(target, offset + done, length - done);
      if (n < 0) {
        throw new EOFException("the connection closed in the middle of a data block");
      }
      done += n;
    }
  }
}
