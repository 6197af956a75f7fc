package io.intarsia.library.file;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Zeros;
import io.intarsia.bytes.file.FullWrites;
import io.intarsia.bytes.work.Budget;
import io.intarsia.library.checkout.CheckOutResult;
import io.intarsia.library.checkout.NewFile;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.OrderedWork;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the image file that a version was checked in from. */
public final class WriteFile {
  private static final int STEP_BYTES = 1 << 20;

  private final ByteSource file;
  private final Progress progress;
  private long writtenBytes;

  /** Takes the result of {@link io.intarsia.library.Library#openFile}, and leaves it open. */
  public WriteFile(ByteSource file, Progress progress) {
    this.file = file;
    this.progress = progress;
  }

  /** Atomically writes a regular file, or writes to {@code out} if the target is null. */
  public CheckOutResult run(@Nullable Path target, OutputStream out) throws IOException {
    long start = System.nanoTime();
    if (target == null) {
      copy(false, (_, bytes) -> out.write(bytes));
      out.flush();
    } else {
      write(target);
    }
    return new CheckOutResult(
        file.size(), writtenBytes, (System.nanoTime() - start) / 1e9, List.of());
  }

  private void write(Path target) throws IOException {
    if (Files.exists(target) && !Files.isRegularFile(target)) {
      throw new LibraryException(
          "'" + target + "' is not a regular file; specify a regular file as the output");
    }
    try (NewFile output = NewFile.create(target)) {
      FileChannel channel = output.channel();
      if (file.size() > 0) {
        channel.write(ByteBuffer.allocate(1), file.size() - 1);
      }
      copy(
          true,
          (at, bytes) -> {
            if (!Zeros.isZero(bytes, 0, bytes.length)) {
              FullWrites.write(channel, ByteBuffer.wrap(bytes), at);
            }
          });
      output.keep();
    }
  }

  @FunctionalInterface
  private interface Sink {
    void take(long offset, byte[] bytes) throws IOException;
  }

  private record Step(long offset, byte[] bytes) {}

  private void copy(boolean skipsHoles, Sink sink) throws IOException {
    progress.begin("writing " + file.description(), file.size());
    OrderedWork.Taker<Step> taker =
        step -> {
          sink.take(step.offset, step.bytes);
          writtenBytes += step.bytes.length;
          progress.advance(step.bytes.length);
        };

    try (OrderedWork<Step> work =
        new OrderedWork<>("image file", Budget.STREAM_BYTES, threads -> 2 * threads, taker)) {
      long at = 0;
      while (at < file.size()) {
        long from = skipsHoles ? file.nextData(at) : at;
        progress.advance(from - at);
        int length = (int) Math.min(STEP_BYTES, file.size() - from);
        if (length > 0) {
          work.submit(() -> new Step(from, file.read(from, length)));
        }
        at = from + length;
      }
      work.drain();
    }
    progress.end();
  }
}
