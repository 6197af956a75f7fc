package io.intarsia.maintain.agent;

import io.intarsia.library.error.LibraryException;
import java.nio.ByteBuffer;

/** The values of one message from the agent, which are read in order. They are not trusted. */
public final class Reply {
  private final ByteBuffer values;

  Reply(ByteBuffer values) {
    this.values = values;
  }

  public boolean hasMore() {
    return values.hasRemaining();
  }

  public long number() throws LibraryException {
    require(values.remaining() >= Integer.BYTES + Long.BYTES);
    require(values.getInt() == AgentChannel.NUMBER);
    return values.getLong();
  }

  /** A number from 0 to {@code max}. */
  public int number(int max) throws LibraryException {
    long number = number();
    require(number >= 0 && number <= max);
    return (int) number;
  }

  public byte[] bytes(int maxBytes) throws LibraryException {
    require(values.remaining() >= Integer.BYTES);
    int length = values.getInt();
    require(length >= 0 && length <= Math.min(maxBytes, values.remaining()));
    byte[] bytes = new byte[length];
    values.get(bytes);
    return bytes;
  }

  /** A path or a link's target, as {@link RawText}. */
  public String path() throws LibraryException {
    String path = RawText.of(bytes(ImageFiles.MAX_PATH_BYTES));
    require(!path.isEmpty() && path.indexOf(0) < 0);
    return path;
  }

  static void require(boolean isValid) throws LibraryException {
    if (!isValid) {
      throw new LibraryException("the process that opened the image has sent an invalid reply");
    }
  }
}
