package io.intarsia.library.checkout;

import io.intarsia.bytes.Budget;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Threads;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.FrameId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Disk pieces to be written, grouped by frame so that each frame is read and decompressed once. */
public final class FrameWindow {
  /** About 40 MB of heap. */
  public static final int MAX_PIECES = Budget.scaled(1 << 18);

  private static final int SMALL_FRAMES_PER_BATCH = 32;

  private final Output sink;
  private final boolean verify;
  private final Progress progress;
  private final Map<FrameId, FrameWork> frames = new TreeMap<>();

  /** Frames of one chunk keep the order of the disk, so that the output is sequential. */
  private final Map<FrameId, FrameWork> smallFrames = new LinkedHashMap<>();

  private int pieces;

  /** Accepts concurrent writes in any order. */
  @FunctionalInterface
  public interface Output {
    /** Writes data that is followed by {@code zeros} optional zeros, up to a 4 KiB boundary. */
    void write(long position, byte[] bytes, int offset, int length, int zeros) throws IOException;
  }

  public FrameWindow(Output sink, boolean verify, Progress progress) {
    this.sink = sink;
    this.verify = verify;
    this.progress = progress;
  }

  /** The number of pieces added since the last {@link #write}. */
  public int pieces() {
    return pieces;
  }

  public void add(FrameId frame, FrameWork.Piece piece) {
    boolean isSmall = piece.chunkLength() == frame.plainLength();
    (isSmall ? smallFrames : frames)
        .computeIfAbsent(frame, _ -> new FrameWork(frame, new ArrayList<>()))
        .pieces()
        .add(piece);
    pieces++;
  }

  /** Writes all pieces to the sink. */
  public void write(ChunkReader reader, ExecutorService threads) throws IOException {
    ConcurrentLinkedQueue<List<FrameWork>> queue = new ConcurrentLinkedQueue<>();
    frames.values().forEach(work -> queue.add(List.of(work)));
    List<FrameWork> small = List.copyOf(smallFrames.values());
    for (int at = 0; at < small.size(); at += SMALL_FRAMES_PER_BATCH) {
      queue.add(small.subList(at, Math.min(small.size(), at + SMALL_FRAMES_PER_BATCH)));
    }
    reader.expectFrames(queue.stream().flatMap(List::stream).map(FrameWork::frame).toList());
    frames.clear();
    smallFrames.clear();
    pieces = 0;
    List<Future<?>> workers = new ArrayList<>();
    for (int i = 0; i < Budget.threads(); i++) {
      int rank = i;
      workers.add(threads.submit(() -> write(queue, rank, reader)));
    }
    awaitAll(workers, queue);
  }

  /** Works until the queue is empty, or the operation's share no longer includes this worker. */
  private @Nullable Void write(Queue<List<FrameWork>> queue, int rank, ChunkReader reader)
      throws IOException {
    FrameWriter writer = new FrameWriter(reader, sink, verify, progress);
    while (rank < Budget.threads()) {
      List<FrameWork> batch = queue.poll();
      if (batch == null) {
        break;
      }
      writer.write(batch);
    }
    return null;
  }

  private static void awaitAll(List<Future<?>> workers, Collection<?> queue) throws IOException {
    try {
      for (Future<?> worker : workers) {
        Threads.await(worker);
      }
    } finally {
      queue.clear();
    }
  }
}
