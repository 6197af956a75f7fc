package io.intarsia.nbd;

import static io.intarsia.nbd.Buffers.HEAD;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Writes replies. Buffers reserve space for the header, so that a reply takes one write. */
record Replies(ClientChannel wire, boolean structured) {
  private static final int SIMPLE_HEAD = 16;
  private static final int CHUNK_HEAD = 20;
  private static final int MAX_MESSAGE = 1000;

  void done(Request request) throws IOException {
    simple(request, 0);
  }

  private void simple(Request request, int error) throws IOException {
    byte[] head = new byte[SIMPLE_HEAD];
    putSimple(ByteBuffer.wrap(head), request, error);
    wire.send(ByteBuffer.wrap(head));
  }

  private static void putSimple(ByteBuffer head, Request request, int error) {
    head.putInt(Protocol.SIMPLE_REPLY_MAGIC).putInt(error).putLong(request.cookie());
  }

  void failed(Request request, RequestException e) throws IOException {
    if (!structured) {
      simple(request, e.error);
      return;
    }
    byte[] text = String.valueOf(e.getMessage()).getBytes(StandardCharsets.UTF_8);
    byte[] message = text.length > MAX_MESSAGE ? Arrays.copyOf(text, MAX_MESSAGE) : text;
    int length = Integer.BYTES + Short.BYTES + message.length;
    ByteBuffer chunk = ByteBuffer.allocate(CHUNK_HEAD + length);
    putChunk(chunk, request, true, Protocol.REPLY_ERROR, length);
    chunk.putInt(e.error).putShort((short) message.length).put(message);
    wire.send(chunk.flip());
  }

  /** The first data of a simple reply; the rest follows without a head. */
  void simpleData(Request request, ByteBuffer buffer, int length) throws IOException {
    int start = HEAD - SIMPLE_HEAD;
    putSimple(buffer.slice(start, SIMPLE_HEAD), request, 0);
    wire.send(buffer.slice(start, SIMPLE_HEAD + length));
  }

  /** Sends a data chunk. */
  void data(Request request, boolean last, long offset, ByteBuffer buffer, int length)
      throws IOException {
    ByteBuffer head = buffer.slice(0, HEAD);
    putChunk(head, request, last, Protocol.REPLY_OFFSET_DATA, Long.BYTES + length);
    head.putLong(offset);
    wire.send(buffer.slice(0, HEAD + length));
  }

  /** Sends a hole chunk. */
  void hole(Request request, boolean last, long offset, long length) throws IOException {
    ByteBuffer chunk = ByteBuffer.allocate(CHUNK_HEAD + Long.BYTES + Integer.BYTES);
    putChunk(chunk, request, last, Protocol.REPLY_OFFSET_HOLE, Long.BYTES + Integer.BYTES);
    chunk.putLong(offset).putInt((int) length);
    wire.send(chunk.flip());
  }

  /** Sends the {@code length} bytes of extents that follow the buffer's header space. */
  void status(Request request, int context, ByteBuffer buffer, int length) throws IOException {
    int start = HEAD - Integer.BYTES - CHUNK_HEAD;
    ByteBuffer head = buffer.slice(start, HEAD - start);
    putChunk(head, request, true, Protocol.REPLY_BLOCK_STATUS, Integer.BYTES + length);
    head.putInt(context);
    wire.send(buffer.slice(start, HEAD - start + length));
  }

  private static void putChunk(
      ByteBuffer target, Request request, boolean last, int type, int length) {
    target
        .putInt(Protocol.STRUCTURED_REPLY_MAGIC)
        .putShort((short) (last ? Protocol.REPLY_FLAG_DONE : 0))
        .putShort((short) type)
        .putLong(request.cookie())
        .putInt(length);
  }
}
