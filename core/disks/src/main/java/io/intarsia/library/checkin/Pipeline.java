package io.intarsia.library.checkin;

import io.intarsia.bytes.work.Budget;
import io.intarsia.library.checkin.assemble.ImageAssembler;
import io.intarsia.library.checkin.chunk.Batch;
import io.intarsia.library.checkin.chunk.ChunkedBatch;
import io.intarsia.library.checkin.chunk.Chunker;
import io.intarsia.library.workspace.OrderedWork;
import io.intarsia.library.workspace.Threads;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;

/**
 * Reads and chunks batches on several threads and passes them to the assembler in order. A batch's
 * buffer is reused once its files are hashed. Both stages share a limited number of buffers.
 */
final class Pipeline implements AutoCloseable {
  private final Chunker chunker;
  private final ImageAssembler assembler;
  private final int batchBytes;
  private final OrderedWork<ChunkedBatch> ahead;
  private final ArrayDeque<Hashing> hashing = new ArrayDeque<>();
  private final ArrayDeque<byte[]> freeBuffers = new ArrayDeque<>();

  /** An assembled batch's buffer, and the work that still reads it. */
  private record Hashing(byte[] buffer, List<Future<?>> work) {
    boolean isDone() {
      for (Future<?> each : work) {
        if (!each.isDone()) {
          return false;
        }
      }
      return true;
    }
  }

  Pipeline(Chunker chunker, ImageAssembler assembler, ExecutorService threads, int batchBytes) {

    this.chunker = chunker;
    this.assembler = assembler;
    this.batchBytes = batchBytes;
    this.ahead =
        new OrderedWork<>(
            threads, count -> Math.max(1, maxBuffers(count) - hashing.size()), this::take);
  }

  private int maxBuffers(int threads) {
    return OrderedWork.withBuffers(4 * threads + 4, batchBytes);
  }

  /** Submits a batch, first consuming finished batches as needed to stay within the limit. */
  void submit(Batch batch) throws IOException {
    ahead.awaitCapacity();
    byte[] buffer = freeBuffers.isEmpty() ? new byte[batchBytes] : freeBuffers.pop();
    ahead.submit(() -> chunker.split(batch, buffer));
  }

  void drain() throws IOException {
    ahead.drain();
    while (!hashing.isEmpty()) {
      release(hashing.remove());
    }
    assembler.flush();
  }

  private void take(ChunkedBatch chunked) throws IOException {
    hashing.add(new Hashing(chunked.buffer(), assembler.take(chunked)));
    // One thread hashes a large file. It may fall far behind, but must leave buffers for reading.
    int maxHashing = maxBuffers(Budget.threads()) * 2 / 3;
    while (!hashing.isEmpty() && (hashing.size() > maxHashing || hashing.element().isDone())) {
      release(hashing.remove());
    }
  }

  private void release(Hashing batch) throws IOException {
    for (Future<?> each : batch.work) {
      Threads.await(each);
    }
    if (freeBuffers.size() + hashing.size() < maxBuffers(Budget.threads())) {
      freeBuffers.push(batch.buffer);
    }
  }

  @Override
  public void close() {
    ahead.close();
    assembler.cancel();
    hashing.forEach(batch -> batch.work.forEach(each -> each.cancel(false)));
  }
}
