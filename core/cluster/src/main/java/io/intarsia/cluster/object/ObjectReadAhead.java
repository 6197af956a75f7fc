package io.intarsia.cluster.object;

import io.intarsia.store.range.RangeCache.Source;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Prefetches large windows for sequential reads of an object. Thread-safe. */
public final class ObjectReadAhead {
  private static final int WINDOW = 8 << 20;

  /** Together with the window size, this bounds the heap use. */
  private static final int MAX_WINDOWS = 6;

  /** The number of consecutive reads before a window is fetched. */
  private static final int SEQUENTIAL_THRESHOLD = 2;

  private static final int MAX_RUNS = 16;
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Source source;
  private final List<Window> windows = new ArrayList<>();
  private final Deque<Run> runs = new ArrayDeque<>();

  public ObjectReadAhead(Source source) {
    this.source = source;
  }

  /** A run of sequential reads; the next one would begin at {@code end}. */
  private record Run(String object, long end, int reads) {}

  private static final class Window {
    final String object;
    final long position;
    final int length;
    final FutureTask<byte[]> bytes;
    long used = System.nanoTime();

    Window(String object, long position, int length, FutureTask<byte[]> bytes) {
      this.object = object;
      this.position = position;
      this.length = length;
      this.bytes = bytes;
    }

    long end() {
      return position + length;
    }
  }

  /** Reads a range; {@code size} is that of the whole object. */
  public byte[] read(String object, long size, long position, int length) throws IOException {
    List<Window> parts = parts(object, size, position, position + length);
    if (parts.isEmpty()) {
      return source.read(object, position, length);
    }
    byte[] read = new byte[length];
    for (Window part : parts) {
      byte[] bytes = bytes(part);
      if (bytes == null) {
        return source.read(
            object, position, length); // either reports the error, or succeeds this time
      }
      long from = Math.max(position, part.position);
      int count = (int) (Math.min(position + length, part.end()) - from);
      System.arraycopy(bytes, (int) (from - part.position), read, (int) (from - position), count);
    }
    return read;
  }

  /** Drops an object's windows after a bad read. */
  public synchronized void forget(String object) {
    windows.removeIf(window -> window.object.equals(object));
  }

  private static byte @Nullable [] bytes(Window window) throws IOException {
    try {
      return window.bytes.get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while reading an object");
    } catch (ExecutionException e) {
      return null;
    }
  }

  /** The windows that cover the range; empty if it must be read directly. */
  private synchronized List<Window> parts(String object, long size, long position, long end) {
    boolean isSequential = recordRead(object, position, end);
    List<Window> parts = new ArrayList<>();
    long at = position;
    while (at < end) {
      Window window = find(object, at);
      if (window == null) {
        window = isSequential ? begin(object, size, at) : null;
      }
      if (window == null) {
        return List.of();
      }
      window.used = System.nanoTime();
      parts.add(window);
      at = window.end();
    }
    if (isSequential && at < size && end > at - WINDOW / 2 && find(object, at) == null) {
      begin(object, size, at);
    }
    return parts;
  }

  /** Records a read; returns true if it continues a long enough sequential run. */
  private boolean recordRead(String object, long position, long end) {
    int reads = 1;
    for (Run run : runs) {
      if (run.end == position && run.object.equals(object)) {
        reads = run.reads + 1;
        runs.remove(run);
        break;
      }
    }
    runs.addFirst(new Run(object, end, reads));
    if (runs.size() > MAX_RUNS) {
      runs.removeLast();
    }
    return reads > SEQUENTIAL_THRESHOLD;
  }

  private @Nullable Window find(String object, long position) {
    for (Window window : windows) {
      if (window.position <= position && position < window.end() && window.object.equals(object)) {
        return window;
      }
    }
    return null;
  }

  /** Starts fetching a window; null if all windows are in use. */
  private @Nullable Window begin(String object, long size, long position) {
    long now = System.nanoTime();
    windows.removeIf(window ->
        now - window.used > IDLE_NANOS
            || (window.object.equals(object) && window.end() <= position - WINDOW));
    if (windows.size() >= MAX_WINDOWS) {
      return null;
    }
    int length = (int) Math.min(WINDOW, size - position);
    FutureTask<byte[]> bytes = new FutureTask<>(() -> source.read(object, position, length));
    Window window = new Window(object, position, length, bytes);
    windows.add(window);
    Thread.ofVirtual().name("read-ahead").start(bytes);
    return window;
  }
}
