package io.intarsia.remote.protocol;

import io.intarsia.bytes.IoFunction;
import io.intarsia.store.frame.FrameCodec;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamWriteConstraints;
import tools.jackson.core.StreamWriteFeature;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;

/**
 * A two-way stream of messages, each a line {@code {"KIND":VALUE}}. A line {@code {"data":N}} is
 * followed by N bytes. Several threads may send; only one may receive.
 */
public final class Wire {
  /** Message kind: binary data follows. */
  public static final String DATA = "data";

  /** Message kind: compressed data follows. Receivers see it as {@link #DATA}. */
  public static final String ZSTD = "zstd";

  /** The header in which a peer says that it understands {@link #ZSTD} messages. */
  public static final String ACCEPTS_HEADER = "Intarsia-Accepts";

  static final int MAX_DATA = 1 << 20;

  private static final int MIN_COMPRESSED = 512;

  private static final int BUFFER_BYTES = 1 << 16;
  private static final int MAX_DEPTH = 1 << 20;

  private static final JsonFactory JSON =
      JsonFactory.builder()
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .disable(StreamWriteFeature.FLUSH_PASSED_TO_STREAM) // or each message is a system call
          .streamReadConstraints(
              StreamReadConstraints.builder()
                  .maxNestingDepth(MAX_DEPTH)
                  .maxStringLength(Integer.MAX_VALUE)
                  .build())
          .streamWriteConstraints(
              StreamWriteConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
          .build();

  private final LineInput in;
  private final OutputStream out;
  private @Nullable JsonParser message;
  private Values reader = Values.LENIENT;
  private boolean used;
  private BooleanSupplier compresses = () -> false;
  private boolean isCompressed;

  /** The unread part of a compressed message. */
  private @Nullable ByteBuffer decompressed;

  /** Loads zstd only when it is needed. */
  private static final class Zstd {
    static final FrameCodec CODEC = new FrameCodec(1);
  }

  /**
   * @param maxMessageBytes the maximum length of an incoming message, excluding its binary data
   */
  public Wire(InputStream in, OutputStream out, long maxMessageBytes) {
    this.in = new LineInput(in, maxMessageBytes);
    this.out = new BufferedOutputStream(out, BUFFER_BYTES);
  }

  /** Compresses the data that is sent while the condition holds. */
  public synchronized void compressWhen(BooleanSupplier peerAccepts) {
    compresses = peerAccepts;
  }

  /** Sends a message. It may be buffered until the next {@link #flush}. */
  public synchronized void send(String kind, @Nullable Object value) throws IOException {
    used = true;
    try (JsonGenerator json = JSON.createGenerator(ObjectWriteContext.empty(), out)) {
      json.writeStartObject();
      json.writeName(kind);
      Values.write(json, value);
      json.writeEndObject();
    } catch (JacksonIOException e) {
      throw e.getCause();
    }
    out.write('\n');
  }

  /** Sends bytes in one or more data messages. */
  public synchronized void sendData(byte[] bytes, int offset, int length) throws IOException {
    used = true;
    int at = 0;
    do {
      int part = Math.min(MAX_DATA, length - at);
      if (part < MIN_COMPRESSED
          || !compresses.getAsBoolean()
          || !sendCompressed(Arrays.copyOfRange(bytes, offset + at, offset + at + part))) {
        out.write(("{\"" + DATA + "\":" + part + "}\n").getBytes(StandardCharsets.US_ASCII));
        out.write(bytes, offset + at, part);
      }
      at += part;
    } while (at < length);
  }

  /** Sends nothing and returns false if the bytes are incompressible. */
  private boolean sendCompressed(byte[] plain) throws IOException {
    byte[] frame = new byte[plain.length + plain.length / 128 + 128]; // at least zstd's bound
    int length = Zstd.CODEC.compress(plain, plain.length, frame);
    if (length > 0) {
      send(ZSTD, List.of(length, plain.length));
      out.write(frame, 0, length);
    }
    return length > 0;
  }

  /** Whether anything was sent. */
  public synchronized boolean isUsed() {
    return used;
  }

  public synchronized void flush() throws IOException {
    out.flush();
  }

  /**
   * Waits for the next message, skipping the unread rest of the previous one.
   *
   * @return its kind; null at the end of the stream
   */
  public @Nullable String next() throws IOException {
    if (!in.nextLine()) {
      return null;
    }
    try {
      JsonParser line = JSON.createParser(ObjectReadContext.empty(), in);
      message = line;
      if (line.nextToken() != JsonToken.START_OBJECT
          || line.nextToken() != JsonToken.PROPERTY_NAME) {
        throw new MalformedMessageException("protocol error: expected a JSON object");
      }
      isCompressed = ZSTD.equals(line.currentName());
      decompressed = null;
      return isCompressed ? DATA : line.currentName();
    } catch (JacksonException e) {
      throw failure(e);
    }
  }

  /** Makes an unknown key in any later message an error. */
  public void refuseUnknownKeys() {
    reader = Values.STRICT;
  }

  /** The value of the message that {@link #next} returned last. */
  public @Nullable Object value(Type type) throws IOException {
    return parse(line -> new @Nullable Object[] {reader.read(line, type)})[0];
  }

  /** Values of several types, as the elements of an array. */
  public @Nullable Object[] values(Type... types) throws IOException {
    return parse(line -> {
      if (line.nextToken() != JsonToken.START_ARRAY) {
        throw new MalformedMessageException("protocol error: expected a JSON array");
      }
      @Nullable Object[] values = new @Nullable Object[types.length];
      for (int i = 0; i < types.length; i++) {
        values[i] = reader.read(line, types[i]);
      }
      if (line.nextToken() != JsonToken.END_ARRAY) {
        throw new MalformedMessageException(
            "protocol error: more than " + types.length + " values");
      }
      return values;
    });
  }

  @Nullable Object[] parse(IoFunction<JsonParser, @Nullable Object[]> parser) throws IOException {
    JsonParser line = message;
    if (line == null) {
      throw new IllegalStateException("no message was received");
    }
    try {
      return parser.apply(line);
    } catch (JacksonException e) {
      throw failure(e);
    }
  }

  /** The number of bytes that follow a {@link #DATA} message. */
  public int dataLength() throws IOException {
    if (!isCompressed) {
      return length(value(int.class));
    }
    @Nullable Object[] lengths = values(int.class, int.class);
    byte[] frame = new byte[length(lengths[0])];
    byte[] plain = new byte[length(lengths[1])];
    in.bytes(frame, 0, frame.length);
    if (Zstd.CODEC.decompress(frame, 0, frame.length, plain, plain.length) != plain.length) {
      throw new MalformedMessageException("protocol error: invalid compressed data");
    }
    decompressed = ByteBuffer.wrap(plain);
    return plain.length;
  }

  /** Validates a length from the current line, and skips the rest of that line. */
  private int length(@Nullable Object length) throws IOException {
    if (!(length instanceof Integer number) || number < 0 || number > MAX_DATA) {
      throw new MalformedMessageException("protocol error: invalid data length " + length);
    }
    while (in.skip(Long.MAX_VALUE) > 0) {
      // to the end of the line
    }
    return number;
  }

  /**
   * Reads the bytes of a data message after {@link #dataLength}. The caller must read all of them.
   */
  public void data(byte[] target, int offset, int length) throws IOException {
    if (decompressed == null) {
      in.bytes(target, offset, length);
    } else {
      decompressed.get(target, offset, length);
    }
  }

  /** Copies the bytes of the current {@link #DATA} message. */
  public void copyData(OutputStream target) throws IOException {
    byte[] part = new byte[BUFFER_BYTES];
    int left = dataLength();
    while (left > 0) {
      int length = Math.min(left, part.length);
      data(part, 0, length);
      target.write(part, 0, length);
      left -= length;
    }
  }

  private static IOException failure(JacksonException e) {
    return e.getCause() instanceof IOException io
        ? io
        : new MalformedMessageException(
            "a protocol message is not valid JSON: " + e.getOriginalMessage(), e);
  }
}
