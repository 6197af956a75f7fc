package io.intarsia.store.read;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;

/**
 * Keeps the {@link ReadPlanner} a bounded distance ahead of a bulk reader. A script lists the
 * future reads in a thread of its own. Script and reader agree on ascending positions from 0, such
 * as offsets. A script that is wrong or fails costs only time. Thread-safe.
 */
public final class ReadPlan implements AutoCloseable {
  /** The reader waits for the first batch, so batches start small. */
  private static final long FIRST_BATCH_BYTES = 32 << 20;

  /** This much pays for the seek to a pack. Fetching more only risks its eviction before use. */
  private static final long BYTES_PER_PACK = 16 << 20;

  private static final int FIRST_BATCH_STEPS = 1 << 12;
  private static final int GROWTH = 4;
  private static final int MAX_BATCH_STEPS = 1 << 18;
  private static final int MAX_BATCH_FRAMES = 1 << 14;

  /** A mirror does not seek, but needs many requests in flight. */
  private static final long DOWNLOAD_BYTES = 8 << 20;

  private static final int DOWNLOADS_AHEAD = 7;

  private long reached;

  /** The script continues once this position is reached. */
  private long awaited;

  /** The reads before this position have been requested. */
  private long requested;

  private boolean isRunning;
  private final boolean isRemote;
  private volatile boolean isClosed;

  /** Lists reads in the order in which they will happen. */
  @FunctionalInterface
  public interface Script {
    void run(Reads reads) throws IOException;

    /** Frames whose positions are their indexes. */
    static Script of(List<FrameId> frames) {
      return reads -> {
        for (int i = 0; i < frames.size(); i++) {
          reads.at(i);
          reads.frame(frames.get(i));
        }
      };
    }
  }

  private ReadPlan(boolean isRunning, boolean isRemote) {
    this.isRunning = isRunning;
    this.isRemote = isRemote;
  }

  /** A plan that fetches nothing. */
  public static ReadPlan none() {
    return new ReadPlan(false, false);
  }

  static ReadPlan start(ReadPlanner planner, ChunkReader reader, Script script) {
    ReadPlan plan = new ReadPlan(true, planner.isRemote());
    Reads reads = plan.new Reads(planner, reader);
    Thread.ofPlatform().daemon().name("read-plan").start(() -> plan.run(script, reads));
    return plan;
  }

  private void run(Script script, Reads reads) {
    try {
      script.run(reads);
      reads.fetch(Long.MAX_VALUE);
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      if (!isClosed) {
        DebugLog.ignored("cannot plan reads", e);
      }
    } finally {
      synchronized (this) {
        isRunning = false;
        notifyAll();
      }
    }
  }

  /** Collects a script's reads in batches. Not thread-safe. */
  public final class Reads {
    private final ReadPlanner planner;
    private final ChunkReader reader;
    private final Set<FrameId> frames = new HashSet<>();
    private final Set<PackId> packs = new HashSet<>();

    /** The starts of the latest batches, including this one. */
    private final ArrayDeque<Long> starts = new ArrayDeque<>(List.of(0L));

    private long maxBytes = isRemote ? DOWNLOAD_BYTES : FIRST_BATCH_BYTES;
    private int maxSteps = FIRST_BATCH_STEPS;
    private long bytes;
    private int steps;

    private Reads(ReadPlanner planner, ChunkReader reader) {
      this.planner = planner;
      this.reader = reader;
    }

    /** Begins the reads of a position. Waits for the reader, and throws once the plan is closed. */
    public void at(long position) throws IOException {
      if (bytes >= Math.clamp(packs.size() * BYTES_PER_PACK, 1, maxBytes)
          || ++steps >= maxSteps
          || frames.size() >= MAX_BATCH_FRAMES) {
        fetch(Math.max(position, starts.getLast()));
        maxBytes = isRemote ? maxBytes : Math.min(GROWTH * maxBytes, ReadPlanner.batchBytes());
        maxSteps = Math.min(GROWTH * maxSteps, MAX_BATCH_STEPS);
      }
      if (isClosed) {
        throw new CancellationException();
      }
    }

    public void frame(FrameId frame) {
      if (frames.add(frame)) {
        bytes += ReadPlanner.weight(frame);
        packs.add(frame.pack());
      }
    }

    /** Adds a chunk or object, unless it is missing. */
    public void chunk(Fingerprint chunk) throws IOException {
      steps++;
      Place place = reader.locate(chunk);
      if (place != null) {
        frame(place.frame());
      }
    }

    private void fetch(long end) throws IOException {
      awaitReader(starts.size() > (isRemote ? DOWNLOADS_AHEAD : 1) ? starts.remove() : 0);
      planner.fetch(frames, () -> isRemote ? !isClosed : isBefore(end));
      starts.add(end);
      frames.clear();
      packs.clear();
      bytes = 0;
      steps = 0;
      release(end);
    }
  }

  private synchronized void awaitReader(long position) throws InterruptedIOException {
    awaited = position;
    while (reached < position && !isClosed) {
      await();
    }
  }

  /** A reader may skip whole batches, such as those of a second hard link. */
  private synchronized boolean isBefore(long position) {
    return !isClosed && reached < position;
  }

  private synchronized void release(long end) {
    requested = end;
    notifyAll();
  }

  /** Waits until the reads of a position have been requested. Overtaking them would cause seeks. */
  public synchronized void reach(long position) throws InterruptedIOException {
    if (reached < awaited && position >= awaited) {
      notifyAll();
    }
    reached = Math.max(reached, position);
    while (position >= requested && isRunning && !isClosed) {
      await();
    }
  }

  @SuppressWarnings("WaitNotInLoop") // the callers loop
  private synchronized void await() throws InterruptedIOException {
    try {
      wait();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted");
    }
  }

  /** Stops the script and waits for it, unless it may itself be waiting for a network. */
  @Override
  public synchronized void close() {
    isClosed = true;
    notifyAll();
    try {
      while (isRunning && !isRemote) {
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
