package io.intarsia.server.remote;

import io.intarsia.library.progress.Progress;
import io.intarsia.remote.protocol.MetDamage;
import io.intarsia.remote.protocol.Operation;
import io.intarsia.remote.protocol.Wire;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What goes to the client while a call runs: results one by one, bytes, and how far it is. */
final class Sending {
  private static final long PACE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Wire wire;
  private long flushed = System.nanoTime();

  /** Bytes of progress that were not sent yet. */
  private long advanced;

  Sending(Wire wire) {
    this.wire = wire;
  }

  /** Sends one of many results: what the visitor's method takes. */
  synchronized void item(List<@Nullable Object> item) throws IOException {
    wire.send(Operation.ITEM, item);
    flushAtTimes();
  }

  /** What was sent is on its way within a moment, and not each piece alone. */
  private void flushAtTimes() throws IOException {
    long now = System.nanoTime();
    if (now - flushed >= PACE_NANOS) {
      flushed = now;
      wire.flush();
    }
  }

  /** A stream to the client. */
  OutputStream output() {
    return new OutputStream() {
      @Override
      public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        if (length > 0) {
          wire.sendData(bytes, offset, length);
        }
      }

      @Override
      public void flush() throws IOException {
        wire.flush();
      }
    };
  }

  /** Tells the client, as long as it listens. The work does not depend on it. */
  Progress progress() {
    return new Progress() {
      @Override
      public void begin(String what, long totalBytes) {
        tell(Operation.BEGIN, List.of(what, totalBytes));
      }

      @Override
      public void advance(long bytes) {
        synchronized (Sending.this) {
          advanced += bytes;
          if (System.nanoTime() - flushed >= PACE_NANOS) {
            tellAdvance();
          }
        }
      }

      @Override
      public void note(String text) {
        tell(Operation.DAMAGES, new MetDamage(List.of(), List.of(text)));
      }

      @Override
      public void end() {
        synchronized (Sending.this) {
          tellAdvance();
          tell(Operation.END, null);
        }
      }
    };
  }

  private void tellAdvance() {
    if (advanced > 0) {
      long bytes = advanced;
      advanced = 0;
      tell(Operation.ADVANCE, bytes);
    }
  }

  private synchronized void tell(String kind, @Nullable Object value) {
    try {
      wire.send(kind, value);
      flushed = System.nanoTime();
      wire.flush();
    } catch (IOException e) {
      // The next result, or the client's next answer, fails too.
    }
  }
}
