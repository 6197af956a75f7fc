package io.intarsia.library.checkin;

import io.intarsia.library.checkin.assemble.ImageAssembler;
import io.intarsia.library.checkin.cut.Batch;
import io.intarsia.library.checkin.cut.CutBatch;
import io.intarsia.library.checkin.cut.Cutter;
import io.intarsia.library.workspace.OrderedWork;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.ExecutorService;

/**
 * Reads and cuts batches on several threads and hands them to the assembler in order. At most a few
 * batches are under way, each with a buffer that is used again.
 */
final class Pipeline implements AutoCloseable {
  private final Cutter cutter;
  private final ImageAssembler assembler;
  private final int batchBytes;
  private final OrderedWork<CutBatch> ahead;
  private final ArrayDeque<byte[]> freeBuffers = new ArrayDeque<>();

  Pipeline(Cutter cutter, ImageAssembler assembler, ExecutorService threads, int batchBytes) {
    this.cutter = cutter;
    this.assembler = assembler;
    this.batchBytes = batchBytes;
    this.ahead =
        new OrderedWork<>(
            threads,
            OrderedWork.withBuffers(4 * Runtime.getRuntime().availableProcessors() + 4, batchBytes),
            this::take);
  }

  /** Submits a batch, and first takes finished ones as far as needed to stay within bounds. */
  void submit(Batch batch) throws IOException {
    ahead.makeRoom();
    byte[] buffer = freeBuffers.isEmpty() ? new byte[batchBytes] : freeBuffers.pop();
    ahead.submit(() -> cutter.cut(batch, buffer));
  }

  /** Takes all that is under way. */
  void drain() throws IOException {
    ahead.drain();
  }

  private void take(CutBatch cut) throws IOException {
    assembler.take(cut);
    freeBuffers.push(cut.buffer());
  }

  @Override
  public void close() {
    ahead.close();
  }
}
