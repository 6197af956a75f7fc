package io.intarsia.library.checkin.assemble;

import io.intarsia.bytes.work.Futures;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads a tree in a background thread, a few steps ahead of its single consumer. The thread is
 * never interrupted, because that would close the image file.
 */
final class TreeReadAhead implements AutoCloseable {
  private static final int STEPS_PER_BATCH = 256;
  private static final int MAX_BATCHES = 16;
  private static final int WAIT_MILLIS = 20;

  /** A batch is handed over early once its names, attributes and link targets exceed this size. */
  private static final int BATCH_BYTES = 1 << 20;

  private final ArrayBlockingQueue<List<TreeReader.@Nullable Found>> batches =
      new ArrayBlockingQueue<>(MAX_BATCHES);
  private final Thread thread;
  private List<TreeReader.@Nullable Found> filling = new ArrayList<>(STEPS_PER_BATCH);
  private int fillingBytes;
  private volatile boolean cancelled;
  private volatile @Nullable Throwable failure;

  private TreeReadAhead(TreeReader reader) {
    thread = Thread.ofPlatform().daemon().name("read-tree").unstarted(() -> run(reader));
  }

  static TreeReadAhead start(TreeReader reader) {
    TreeReadAhead ahead = new TreeReadAhead(reader);
    ahead.thread.start();
    return ahead;
  }

  /**
   * The next entries in depth-first order, with null at the end of each directory. An empty list
   * ends the tree.
   */
  List<TreeReader.@Nullable Found> next() throws IOException {
    try {
      List<TreeReader.@Nullable Found> batch = batches.take();
      if (batch.isEmpty()) {
        Futures.rethrow(failure);
      }
      return batch;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  private void run(TreeReader reader) {
    try {
      reader.read(this::add);
      enqueue(filling);
    } catch (IOException | RuntimeException | Error e) {
      failure = e;
    }
    enqueue(List.of());
  }

  private void add(TreeReader.@Nullable Found step) throws IOException {
    filling.add(step);
    fillingBytes += step == null ? 0 : step.heldBytes();
    if (filling.size() == STEPS_PER_BATCH || fillingBytes > BATCH_BYTES) {
      enqueue(filling);
      filling = new ArrayList<>(STEPS_PER_BATCH);
      fillingBytes = 0;
    }
    if (cancelled) {
      throw new InterruptedIOException("indexing was cancelled");
    }
  }

  private void enqueue(List<TreeReader.@Nullable Found> batch) {
    try {
      while (!cancelled && !batches.offer(batch, WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
        Thread.onSpinWait();
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Cancels the thread, and waits until it has stopped reading the image. */
  @Override
  public void close() {
    cancelled = true;
    Futures.join(thread);
  }
}
