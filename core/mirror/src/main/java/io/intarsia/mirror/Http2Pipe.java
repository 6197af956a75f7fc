package io.intarsia.mirror;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.host.HostProgram;
import io.intarsia.library.workspace.Threads;
import io.intarsia.store.object.BodyWriter;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongConsumer;

/**
 * Concurrent GET requests to a child process that speaks HTTP/2 (RFC 9113) on its standard input
 * and output. The JDK's client needs a TCP port, which other users could reach. Thread-safe.
 *
 * <p>Of a response's headers only the status matters. It comes first, and the two successful values
 * are in HPACK's static table, so nothing has to be decoded. Padded frames fail the request.
 */
final class Http2Pipe implements AutoCloseable {
  private static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";
  private static final int DATA = 0;
  private static final int HEADERS = 1;
  private static final int RST_STREAM = 3;
  private static final int SETTINGS = 4;
  private static final int PING = 6;
  private static final int GOAWAY = 7;
  private static final int WINDOW_UPDATE = 8;
  private static final int END_STREAM = 1;
  private static final int ACK = 1;
  private static final int END_HEADERS = 4;
  private static final int PADDED = 8;
  private static final int CANCEL = 8;
  private static final short INITIAL_WINDOW_SIZE = 4;
  private static final short MAX_FRAME_SIZE = 5;
  private static final byte STATUS_200 = (byte) 0x88;
  private static final byte STATUS_206 = (byte) 0x8a;
  private static final int WINDOW_BYTES = 1 << 30;
  private static final int MAX_FRAME_BYTES = 1 << 16;

  private final Process process;
  private final DataOutputStream out;
  private final Map<Integer, Response> responses = new ConcurrentHashMap<>();
  private int nextStream = 1;
  private volatile boolean isClosed;
  private volatile boolean closesWhenIdle;

  private record Response(
      ByteArrayOutputStream body,
      AtomicBoolean isSuccess,
      int maxBytes,
      LongConsumer progress,
      CompletableFuture<byte[]> end) {
    void fail(String why) {
      end.completeExceptionally(new IOException(why));
    }
  }

  Http2Pipe(Process process) {
    this.process = process;
    this.out = new DataOutputStream(process.getOutputStream());
    try {
      out.writeBytes(PREFACE);
      send(
          SETTINGS,
          0,
          0,
          ByteBuffer.allocate(12)
              .putShort(INITIAL_WINDOW_SIZE)
              .putInt(WINDOW_BYTES)
              .putShort(MAX_FRAME_SIZE)
              .putInt(MAX_FRAME_BYTES)
              .array());
      send(WINDOW_UPDATE, 0, 0, number(WINDOW_BYTES));
    } catch (IOException e) {
      DebugLog.event("the connection to rclone failed: {}", e);
      close();
    }
    Thread.ofPlatform().daemon().name("rclone").start(this::receiveAll);
  }

  boolean isOpen() {
    return !isClosed;
  }

  /**
   * Returns the body of a successful response, or its start if the transfer breaks. An interrupt
   * cancels the request.
   *
   * @param progress receives the number of bytes whenever some arrive
   */
  byte[] get(String path, String header, String value, int maxBytes, LongConsumer progress)
      throws IOException {
    Response response =
        new Response(
            new ByteArrayOutputStream(Math.min(maxBytes, 1 << 20)),
            new AtomicBoolean(),
            maxBytes,
            progress,
            new CompletableFuture<>());
    int stream =
        begin(
            response,
            headers(
                ":method",
                "GET",
                ":scheme",
                "http",
                ":authority",
                "rclone",
                ":path",
                path,
                header,
                value));
    try {
      return Threads.await(response.end);
    } finally {
      responses.remove(stream);
      if (closesWhenIdle && responses.isEmpty()) {
        close();
      } else if (!response.end.isDone()) {
        send(RST_STREAM, 0, stream, number(CANCEL));
      }
    }
  }

  /** Encodes names and values as HPACK literals without indexing (RFC 7541, section 6.2.2). */
  private static byte[] headers(String... fields) throws IOException {
    ByteArrayOutputStream block = new ByteArrayOutputStream();
    for (int i = 0; i < fields.length; i++) {
      if (i % 2 == 0) {
        block.write(0);
      }
      byte[] text = fields[i].getBytes(StandardCharsets.US_ASCII);
      block.write(Math.min(text.length, 127));
      if (text.length >= 127) {
        block.write(new BodyWriter().varint(text.length - 127L).toByteArray());
      }
      block.write(text);
    }
    return block.toByteArray();
  }

  /** Streams must begin in the order of their numbers. */
  private synchronized int begin(Response response, byte[] headers) throws IOException {
    int stream = nextStream;
    nextStream += 2;
    responses.put(stream, response);
    if (isClosed) {
      throw new IOException("rclone has exited");
    }
    send(HEADERS, END_HEADERS | END_STREAM, stream, headers);
    return stream;
  }

  /** A failure closes the connection, since part of the frame may have been written. */
  private synchronized void send(int type, int flags, int stream, byte[] payload) {
    try {
      out.writeInt(payload.length << 8 | type);
      out.write(flags);
      out.writeInt(stream);
      out.write(payload);
      out.flush();
    } catch (IOException e) {
      DebugLog.event("cannot write to rclone: {}", e);
      close();
    }
  }

  private static byte[] number(int value) {
    return ByteBuffer.allocate(4).putInt(value).array();
  }

  private void receiveAll() {
    byte[] payload = new byte[MAX_FRAME_BYTES];
    int received = 0;
    try (DataInputStream in = new DataInputStream(process.getInputStream())) {
      while (true) {
        int head = in.readInt();
        int length = head >>> 8;
        int type = head & 0xff;
        int flags = in.readUnsignedByte();
        int stream = in.readInt();
        if (length > payload.length || type == GOAWAY) {
          return;
        }
        in.readFully(payload, 0, length);
        if ((type == SETTINGS || type == PING) && (flags & ACK) == 0) {
          send(type, ACK, 0, Arrays.copyOf(payload, type == PING ? length : 0));
        } else if (type == DATA || type == HEADERS || type == RST_STREAM) {
          receive(type, flags, stream, payload, length);
        }
        received += type == DATA ? length : 0;
        if (received >= 1 << 20) {
          send(WINDOW_UPDATE, 0, 0, number(received));
          received = 0;
        }
      }
    } catch (IOException e) {
      return; // the process has exited
    } finally {
      close();
    }
  }

  private void receive(int type, int flags, int stream, byte[] payload, int length) {
    Response response = responses.get(stream);
    if (response == null || response.end.isDone()) {
      return;
    }
    if (type == HEADERS) {
      response.isSuccess.set(length > 0 && (payload[0] == STATUS_200 || payload[0] == STATUS_206));
    }
    if (type == RST_STREAM && response.body.size() > 0) {
      response.end.complete(response.body.toByteArray());
    } else if (type == RST_STREAM || !response.isSuccess.get() || (flags & PADDED) != 0) {
      response.fail("rclone's request failed");
    } else if (type == DATA && length > response.maxBytes - response.body.size()) {
      response.fail(
          "rclone sent more than was requested; the remote may not support range requests");
      send(RST_STREAM, 0, stream, number(CANCEL));
    } else {
      if (type == DATA && length > 0) {
        response.body.write(payload, 0, length);
        response.progress.accept(length);
      }
      if ((flags & END_STREAM) != 0) {
        response.end.complete(response.body.toByteArray());
      }
    }
  }

  /** Kills the process once the open requests have ended. */
  void closeWhenIdle() {
    closesWhenIdle = true;
    if (responses.isEmpty()) {
      close();
    }
  }

  /** Kills the process, and fails the open requests. */
  @Override
  public void close() {
    isClosed = true;
    HostProgram.kill(process);
    responses.values().forEach(response -> response.fail("rclone has exited"));
  }
}
