package io.intarsia.store.insert;

import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.index.PendingIndex;
import io.intarsia.store.insert.Pipeline.Framing;
import io.intarsia.store.pack.PackFrame;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.pack.PackWriter;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The packs of one kind that an inserter writes, one after the other. The writer thread fills
 * frames. The thread that has compressed one appends the next ones in order.
 */
final class PackLane {
  /** A pack is sealed at this many chunks, because its table of contents is kept in memory. */
  private static final int MAX_CHUNKS = 1 << 16;

  private final Pipeline pipeline;
  private final PendingIndex pending;
  private final byte kind;
  private final int frameSize;
  private final ArrayDeque<FrameJob> inFlight = new ArrayDeque<>();
  private final ReentrantLock appendLock = new ReentrantLock();

  private final Map<Framing, FrameJob> filling = new EnumMap<>(Framing.class);
  private @Nullable PackWriter writer;
  private int packNumber;

  PackLane(Pipeline pipeline, PendingIndex pending, byte kind, int frameSize) {
    this.pipeline = pipeline;
    this.pending = pending;
    this.kind = kind;
    this.frameSize = frameSize;
  }

  /** Adds a chunk or an object. Writer thread. */
  void add(
      Fingerprint fingerprint,
      byte[] bytes,
      int offset,
      int length,
      @Nullable Base base,
      Framing framing)
      throws IOException {
    FrameJob open = filling.get(framing);
    if (open != null && (open.remaining() < length || (base != null && !open.canAddBase(base)))) {
      submit(framing);
    }
    FrameJob job = filling.get(framing);
    if (job == null) {
      boolean isAlone = framing == Framing.ALONE;
      byte[] buffer = pipeline.buffers().take(isAlone ? length : Math.max(frameSize, length));
      job = new FrameJob(pending.addFrame(), kind, buffer, isAlone);
      filling.put(framing, job);
    }
    int at = job.add(fingerprint, bytes, offset, length);
    if (base != null) {
      job.add(base);
    }
    pending.add(fingerprint, job.frameNumber(), at, length);
    if (job.remaining() == 0) {
      submit(framing);
    }
  }

  /** Copies a frame from another pack. Writer thread. */
  void add(PackFrame frame, byte[] stored) throws IOException {
    if (PackLayout.isLargeFrame(frame.plainLength())) {
      flush();
    }
    FrameJob job = new FrameJob(pending.addFrame(), kind, stored, false);
    for (PackFrame.Chunk chunk : frame.chunks()) {
      pending.add(chunk.fingerprint(), job.frameNumber(), chunk.offset(), chunk.length());
    }
    job.finish(frame, stored);
    enqueue(job);
    drain();
  }

  /** Takes a compressed frame of another lane, with its permits. */
  void takeOver(FrameJob job) {
    synchronized (inFlight) {
      inFlight.addLast(job);
    }
    drain();
  }

  /** Submits the partly filled frames. Writer thread. */
  void flush() throws IOException {
    submit(Framing.SHARED);
    submit(Framing.APART);
  }

  private void submit(Framing framing) throws IOException {
    FrameJob job = filling.remove(framing);
    if (job != null) {
      enqueue(job);
      pipeline.schedule(this, job);
    }
  }

  private void enqueue(FrameJob job) throws IOException {
    pipeline.acquirePermits(job);
    synchronized (inFlight) {
      inFlight.addLast(job);
    }
  }

  /** A frame that no thread has claimed yet; null if there is none. */
  @Nullable FrameJob unclaimed() {
    synchronized (inFlight) {
      for (FrameJob job : inFlight) {
        if (!job.isClaimed()) {
          return job;
        }
      }
      return null;
    }
  }

  /** Appends the ready frames in order, unless another thread is doing so. */
  void drain() {
    while (headIsReady() && appendLock.tryLock()) {
      try {
        while (headIsReady()) {
          FrameJob job;
          synchronized (inFlight) {
            job = inFlight.removeFirst();
          }
          pipeline.append(this, job);
        }
      } finally {
        appendLock.unlock();
      }
    }
  }

  boolean holdsAppendLock() {
    return appendLock.isHeldByCurrentThread();
  }

  /** Whether no frame is queued. */
  boolean isIdle() {
    synchronized (inFlight) {
      return inFlight.isEmpty();
    }
  }

  private boolean headIsReady() {
    synchronized (inFlight) {
      FrameJob head = inFlight.peekFirst();
      return head != null && head.isReady();
    }
  }

  /** Under the append lock, or when nothing is in flight. */
  void append(FrameJob job, FrameJob.Result result) throws IOException {
    if (writer != null && writer.hasOldKey()) {
      seal();
    }
    PackWriter open = writer;
    if (open == null) {
      open = new PackWriter(pipeline.blobs(), pipeline.nextPackId(), kind);
      writer = open;
      packNumber = pending.addPack(open.id(), kind);
    }
    long offset = open.append(result.frame(), result.stored());
    pending.placeFrame(job.frameNumber(), result.frame().at(open.id(), offset));
    for (long anchor : result.frame().anchors()) {
      pending.addAnchor(anchor, job.frameNumber());
    }
    if (open.length() >= pipeline.packSize() || open.chunkCount() >= MAX_CHUNKS) {
      seal();
    }
  }

  /** Begins to seal the pack that is being written. Under the append lock, or nothing in flight. */
  void seal() throws IOException {
    PackWriter open = writer;
    if (open != null) {
      writer = null;
      int number = packNumber;
      pipeline.seal(open, () -> pending.sealedPack(number, open.length()));
    }
  }

  /** Discards the current pack. No frames may be in flight. */
  void abandon() throws IOException {
    PackWriter open = writer;
    if (open != null) {
      writer = null;
      open.close();
    }
  }
}
