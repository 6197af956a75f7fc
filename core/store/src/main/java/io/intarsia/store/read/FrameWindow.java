package io.intarsia.store.read;

import io.intarsia.bytes.work.Budget;
import io.intarsia.bytes.work.Futures;
import io.intarsia.bytes.work.Waits;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.FrameId;
import io.intarsia.store.error.DamagedException;
import io.intarsia.store.frame.ChunkVerifier;
import java.io.IOException;
import java.io.InterruptedIOException;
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
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** Disk pieces to be written, grouped by frame so that each frame is read and decompressed once. */
public final class FrameWindow {
  /** About 40 MB of heap. */
  public static final int MAX_PIECES = Budget.scaled(1 << 18);

  /** A worker takes this much at a time, which fills the SHA-256 lanes. */
  private static final int BATCH_BYTES = 2 * ChunkVerifier.BATCH_BYTES;

  private final Function<ChunkReader, FrameWriter> writers;
  private final Map<FrameId, FrameWork> frames = new TreeMap<>();

  /** Frames of one chunk keep the order of the disk, so that the output is sequential. */
  private final Map<FrameId, FrameWork> smallFrames = new LinkedHashMap<>();

  private final Queue<List<FrameWork>> queue = new ConcurrentLinkedQueue<>();
  private final List<Future<?>> workers = new ArrayList<>();
  private final AtomicLong takenFrames = new AtomicLong();
  private volatile ReadPlan plan = ReadPlan.none();
  private int pieces;

  /** The pieces in the queue or being written. Guarded by this. */
  private int unwritten;

  /** Accepts concurrent writes in any order. */
  @FunctionalInterface
  public interface Output {
    void write(long position, byte[] bytes, int offset, int length) throws IOException;

    /** Called for a frame whose pieces have no intact copy. If it returns, they are skipped. */
    default void lost(DamagedException damage) throws IOException {
      throw damage;
    }
  }

  public FrameWindow(Output sink, boolean verify, LongConsumer progress) {
    this.writers = reader -> new FrameWriter(reader, sink, verify, progress);
  }

  /** The number of pieces added since the last {@link #start}. */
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
    start(reader, threads);
    await();
  }

  /** Starts writing the pieces once the previous ones are done. More may be added meanwhile. */
  public void start(ChunkReader reader, ExecutorService threads) throws IOException {
    await();
    enqueue(frames.values());
    enqueue(smallFrames.values());
    List<FrameId> order = queue.stream().flatMap(List::stream).map(FrameWork::frame).toList();
    takenFrames.set(0);
    plan = ReadPlan.start(reader, ReadPlan.Script.of(order));
    frames.clear();
    smallFrames.clear();
    synchronized (this) {
      unwritten = pieces;
    }
    pieces = 0;
    for (int i = 0; i < Budget.threads(); i++) {
      int rank = i;
      workers.add(threads.submit(() -> work(rank, reader)));
    }
  }

  private void enqueue(Collection<FrameWork> works) {
    List<FrameWork> batch = new ArrayList<>();
    long room = 0;
    for (FrameWork work : works) {
      if (work.frame().plainLength() > room) {
        batch = new ArrayList<>();
        queue.add(batch);
        room = BATCH_BYTES;
      }
      batch.add(work);
      room -= work.frame().plainLength();
    }
  }

  /** Works until the queue is empty, or the operation's share no longer includes this worker. */
  private @Nullable Void work(int rank, ChunkReader reader) throws IOException {
    try {
      FrameWriter writer = writers.apply(reader);
      while (rank < Budget.threads()) {
        List<FrameWork> batch = queue.poll();
        if (batch == null) {
          break;
        }
        plan.reach(takenFrames.addAndGet(batch.size()) - 1);
        writer.write(batch);
        written(batch);
      }
      return null;
    } catch (IOException | RuntimeException | Error e) {
      cancel();
      throw e;
    }
  }

  private synchronized void written(List<FrameWork> batch) {
    for (FrameWork work : batch) {
      unwritten -= work.pieces().size();
    }
    notifyAll();
  }

  /** Drops the queued frames. */
  public synchronized void cancel() {
    queue.clear();
    plan.close();
    unwritten = 0;
    notifyAll();
  }

  /** Waits until added and unwritten pieces are below a limit, or nothing is being written. */
  public synchronized void awaitRoom(int maxPieces) throws InterruptedIOException {
    Waits.await(
        "the workers",
        () -> {
          while (unwritten > 0 && unwritten + pieces >= maxPieces) {
            wait();
          }
        });
  }

  /** Waits for the pieces that were started, and throws if writing them failed. */
  public void await() throws IOException {
    try {
      for (Future<?> worker : workers) {
        Futures.await(worker);
      }
      workers.clear();
    } finally {
      cancel();
    }
  }
}
