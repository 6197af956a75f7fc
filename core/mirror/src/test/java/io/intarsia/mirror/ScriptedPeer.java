package io.intarsia.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.work.Waits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;

/** Stands in for an HTTP/2 server process. It sends only what a test tells it to. */
final class ScriptedPeer extends Process {
  static final int DATA = 0;
  static final int HEADERS = 1;
  static final int RST_STREAM = 3;
  static final int SETTINGS = 4;
  static final int PING = 6;
  static final int GOAWAY = 7;
  static final int WINDOW_UPDATE = 8;
  static final int END_STREAM = 1;
  static final int ACK = 1;
  static final int END_HEADERS = 4;
  static final int PADDED = 8;

  private static final int PREFACE_BYTES = 24;

  private final BlockingQueue<Frame> received = new LinkedBlockingQueue<>();
  private final BlockingQueue<ByteBuffer> script = new LinkedBlockingQueue<>();
  private final CompletableFuture<Thread> reader = new CompletableFuture<>();
  private final List<Throwable> uncaught = new CopyOnWriteArrayList<>();
  private volatile boolean isInputClosed;

  /** The payload has one character for each byte. */
  record Frame(int type, int flags, int stream, String payload) {
    static Frame ok(int stream) {
      return new Frame(HEADERS, END_HEADERS, stream, "\u0088");
    }

    static Frame data(int stream, String payload) {
      return new Frame(DATA, 0, stream, payload);
    }

    static Frame last(int stream, String payload) {
      return new Frame(DATA, END_STREAM, stream, payload);
    }

    static Frame cancel(int stream) {
      return new Frame(RST_STREAM, 0, stream, "\0\0\0\b");
    }
  }

  static byte[] encode(Frame... frames) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (Frame frame : frames) {
      ByteBuffer head = ByteBuffer.allocate(9).putInt(frame.payload.length() << 8 | frame.type);
      all.writeBytes(head.put((byte) frame.flags).putInt(frame.stream).array());
      all.writeBytes(frame.payload.getBytes(StandardCharsets.ISO_8859_1));
    }
    return all.toByteArray();
  }

  void send(Frame... frames) {
    send(encode(frames));
  }

  /** No bytes mean the end of the output. */
  void send(byte[] bytes) {
    script.add(ByteBuffer.wrap(bytes));
  }

  /** Waits for the client's next frame of a type, and skips the others. */
  Frame next(int type) throws InterruptedException {
    Frame frame = received.take();
    return frame.type == type ? frame : next(type);
  }

  void closeInput() {
    isInputClosed = true;
  }

  /** Ends the output, and checks that the client's reader ends without an exception. */
  @Override
  public void destroy() {
    send(new byte[0]);
    assertThat(Waits.untilInterrupted(reader.join()::join)).isTrue();
    assertThat(uncaught).isEmpty();
  }

  @Override
  public OutputStream getOutputStream() {
    return new ByteArrayOutputStream() {
      private int parsed = PREFACE_BYTES;

      @Override
      public void flush() throws IOException {
        if (isInputClosed) {
          throw new IOException("Broken pipe");
        }
        while (parsed < count) {
          ByteBuffer frame = ByteBuffer.wrap(buf).position(parsed);
          int head = frame.getInt();
          String payload = new String(buf, parsed + 9, head >>> 8, StandardCharsets.ISO_8859_1);
          received.add(new Frame(head & 0xff, frame.get(), frame.getInt(), payload));
          parsed += 9 + payload.length();
        }
      }
    };
  }

  @Override
  public InputStream getInputStream() {
    Thread.currentThread().setUncaughtExceptionHandler((_, e) -> uncaught.add(e));
    reader.complete(Thread.currentThread());
    return new InputStream() {
      private ByteBuffer rest = ByteBuffer.allocate(0);

      @Override
      public int read() throws InterruptedIOException {
        if (!rest.hasRemaining()) {
          Waits.await("the script", () -> rest = script.take());
        }
        return rest.hasRemaining() ? rest.get() & 0xff : -1;
      }

      /** Returns a single byte, as a pipe may. */
      @Override
      public int read(byte[] into, int offset, int length) throws InterruptedIOException {
        int next = read();
        into[offset] = (byte) next;
        return next < 0 ? -1 : 1;
      }
    };
  }

  @Override
  public InputStream getErrorStream() {
    return InputStream.nullInputStream();
  }

  @Override
  public int waitFor() {
    return 0;
  }

  /** There is no real process to kill. */
  @Override
  public int exitValue() {
    return 0;
  }
}
