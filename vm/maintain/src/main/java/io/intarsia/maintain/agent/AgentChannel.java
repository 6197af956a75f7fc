package io.intarsia.maintain.agent;

import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The connection to an agent, on which no call blocks for longer than it is told to. Not
 * thread-safe.
 *
 * <p>A message is its length in 4 bytes, and then values. A byte string is its length in 4 bytes,
 * and then the bytes. A number is -1 in 4 bytes, and then 8 bytes. All numbers are big-endian.
 */
final class AgentChannel implements Closeable {
  static final int NUMBER = -1;
  static final int MAX_MESSAGE_BYTES = 16 << 20;

  private final SocketChannel socket;
  private final Selector selector;
  private final SelectionKey key;
  private final ByteBuffer header = ByteBuffer.allocate(Integer.BYTES);
  private @Nullable ByteBuffer body;

  AgentChannel(SocketChannel socket) throws IOException {
    this.socket = socket;
    this.selector = Selector.open();
    this.key = socket.configureBlocking(false).register(selector, 0);
  }

  /** Each value is a {@link Number}, a {@link Boolean}, a byte array or {@link RawText}. */
  static ByteBuffer encode(List<?> values) {
    int length = 0;
    for (Object value : values) {
      length +=
          Integer.BYTES
              + switch (value) {
                case String text -> text.length();
                case byte[] bytes -> bytes.length;
                default -> Long.BYTES;
              };
    }
    ByteBuffer message = ByteBuffer.allocate(Integer.BYTES + length).putInt(length);
    for (Object value : values) {
      switch (value) {
        case String text -> message.putInt(text.length()).put(RawText.bytes(text));
        case byte[] bytes -> message.putInt(bytes.length).put(bytes);
        case Boolean flag -> message.putInt(NUMBER).putLong(flag ? 1 : 0);
        default -> message.putInt(NUMBER).putLong(((Number) value).longValue());
      }
    }
    return message.flip();
  }

  /** Sends as much as the agent takes, and returns whether that was all. */
  boolean send(ByteBuffer message, Duration wait) throws IOException {
    if (socket.write(message) == 0) {
      await(SelectionKey.OP_WRITE, wait);
    }
    return !message.hasRemaining();
  }

  /** Returns null if no message is complete yet. */
  @Nullable Reply receive(Duration wait) throws IOException {
    await(SelectionKey.OP_READ, wait);
    ByteBuffer values = body;
    if (values == null && fill(header)) {
      int length = header.clear().getInt(0);
      Reply.require(length >= 0 && length <= MAX_MESSAGE_BYTES);
      values = ByteBuffer.allocate(length);
      body = values;
    }
    if (values == null || !fill(values)) {
      return null;
    }
    body = null;
    return new Reply(values.flip());
  }

  private boolean fill(ByteBuffer buffer) throws IOException {
    if (socket.read(buffer) < 0) {
      throw new EOFException();
    }
    return !buffer.hasRemaining();
  }

  private void await(int operation, Duration wait) throws IOException {
    key.interestOps(operation);
    selector.select(_ -> {}, wait.toMillis());
  }

  @Override
  public void close() throws IOException {
    try (socket) {
      selector.close();
    }
  }
}
