package io.intarsia.library.transfer;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.library.workspace.Threads;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Streams the output of one side to the other side as it is written. */
public final class Pipe {
  private static final int BUFFER_BYTES = 1 << 20;

  private Pipe() {}

  private static final class Counted extends FilterOutputStream {
    private final LongConsumer listener;
    private long bytes;

    Counted(OutputStream out, LongConsumer listener) {
      super(out);
      this.listener = listener;
    }

    @Override
    public void write(int value) throws IOException {
      out.write(value);
      bytes++;
      listener.accept(1);
    }

    @Override
    public void write(byte[] from, int offset, int length) throws IOException {
      out.write(from, offset, length);
      bytes += length;
      listener.accept(length);
    }
  }

  /**
   * Runs both sides to completion.
   *
   * @param listener notified of transferred bytes
   * @return the total number of bytes
   * @throws IOException the writer's exception if it failed, since the reader's is then only a
   *     consequence
   */
  public static long run(
      IoConsumer<OutputStream> writer, IoConsumer<InputStream> reader, LongConsumer listener)
      throws IOException {
    PipedInputStream in = new PipedInputStream(BUFFER_BYTES);
    Counted out = new Counted(new PipedOutputStream(in), listener);
    AtomicReference<@Nullable Exception> first = new AtomicReference<>();
    try (ExecutorService thread = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<Boolean> writing =
          thread.submit(() -> {
            try (out) {
              write(writer, out, first);
            }
            return true;
          });
      try {
        reader.accept(in);
        in.transferTo(OutputStream.nullOutputStream());
        Threads.await(writing);
      } catch (IOException | RuntimeException e) {
        first.compareAndSet(null, e);
        in.close(); // makes the writer fail instead of blocking
        switch (first.get()) {
          case IOException failure -> throw failure;
          case RuntimeException failure -> throw failure;
          case null, default -> throw e;
        }
      }
      return out.bytes;
    }
  }

  /** A failure is recorded before the reader sees the end of the stream. */
  private static void write(
      IoConsumer<OutputStream> writer, OutputStream out, AtomicReference<@Nullable Exception> first)
      throws IOException {
    try {
      writer.accept(out);
    } catch (IOException | RuntimeException e) {
      first.compareAndSet(null, e);
      throw e;
    }
  }
}
