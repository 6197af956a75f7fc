package io.intarsia.store.read;

import io.intarsia.bytes.DiskCopy;
import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Budget;
import io.intarsia.bytes.work.Futures;
import io.intarsia.bytes.work.Waits;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.FrameId;
import io.intarsia.store.PackId;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link ReadPlanner} a bounded distance ahead of a bulk reader. A script lists the
 * future reads in a thread of its own. Script and reader agree on ascending positions from 0, such
 * as offsets. A script that is wrong or fails costs only time. Thread-safe.
 */
public final class ReadPlan implements AutoCloseable {
  private static final long MIN_BATCH_BYTES = 8 << 20;
  private static final long MAX_BATCH_BYTES = 256 << 20;

  /** This much pays for the seek to a pack. Fetching more only risks its eviction before use. */
  private static final long BYTES_PER_PACK = 16 << 20;

  private static final int FIRST_BATCH_STEPS = 1 << 12;
  private static final int GROWTH = 4;
  private static final int MAX_BATCH_STEPS = 1 << 18;

  /** Bounds the number of tiny frames in a batch. */
  private static final int MIN_FRAME_WEIGHT = 16 << 10;

  /** A remote store does not seek, but needs many requests in flight. */
  private static final long DOWNLOAD_BYTES = 8 << 20;

  private static final int DOWNLOADS_AHEAD = 7;
  private static final int REMOTE_LOOKUPS = 16;

  /** A guessed plan ends if its reader takes this long for a batch. */
  private static final Duration MAX_IDLE = Duration.ofMinutes(1);

  private long reached;

  /** The script continues once this position is reached. */
  private long awaited;

  /** The reads before this position have been requested. */
  private long requested;

  private boolean isRunning;
  private final boolean isRemote;
  private volatile boolean isClosed;

  /** Batches start small, and grow faster the more certain their reads are. */
  public enum Certainty {
    /** The reader has announced its reads. */
    KNOWN(32 << 20, 4),
    /** A copy, which will probably continue to the end of its disk. */
    LIKELY(16 << 20, 2),
    /** A guest's read of a file, which may end at any time. */
    POSSIBLE(4 << 20, 0.25);

    private final long firstBytes;

    /** The size of a batch, relative to all earlier ones together. */
    private final double growth;

    Certainty(long firstBytes, double growth) {
      this.firstBytes = firstBytes;
      this.growth = growth;
    }
  }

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

  public static ReadPlan start(ChunkReader reader, Script script) {
    return start(reader, Certainty.KNOWN, script);
  }

  public static ReadPlan start(ChunkReader reader, Certainty certainty, Script script) {
    ReadPlan plan = new ReadPlan(true, reader.isRemote());
    Reads reads = plan.new Reads(reader, certainty);
    Thread.ofPlatform().daemon().name("read-plan").start(() -> plan.run(script, reads));
    return plan;
  }

  /** Fetches chunks or objects as a single batch. Errors are left to their reads. */
  public static void fetchNow(ChunkReader reader, List<Fingerprint> chunks) {
    Set<FrameId> frames = ConcurrentHashMap.newKeySet();
    bestEffort(() -> {
      int threads = reader.isRemote() ? REMOTE_LOOKUPS : 1;
      Futures.forEach(chunks, threads, chunk -> frames.add(reader.require(chunk).frame()));
      reader.fetch(frames, false, () -> true);
    });
  }

  private static void bestEffort(IoAction fetching) {
    try {
      fetching.run();
    } catch (IOException | RuntimeException e) {
      DebugLog.ignored("cannot fetch frames ahead", e);
    }
  }

  /** Estimates the bytes fetched for a frame. A delta stands for bases of about its plain size. */
  public static int weight(FrameId frame) {
    int bytes = ReadPlanner.isDelta(frame) ? frame.plainLength() : frame.storedLength();
    return Math.max(bytes, MIN_FRAME_WEIGHT);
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
    private final ChunkReader reader;
    private final Certainty certainty;
    private final @Nullable DiskCopy copy = DiskCopy.current();
    private final Set<FrameId> frames = new HashSet<>();
    private final Set<PackId> packs = new HashSet<>();

    /** The starts of the latest batches, including this one. */
    private final ArrayDeque<Long> starts = new ArrayDeque<>(List.of(0L));

    private long maxBytes;
    private long fetchedBytes;
    private int maxSteps = FIRST_BATCH_STEPS;
    private long bytes;
    private int steps;

    private Reads(ChunkReader reader, Certainty certainty) {
      this.reader = reader;
      this.certainty = certainty;
      this.maxBytes = isRemote ? nextBatchBytes() : certainty.firstBytes;
    }

    /** Two batches must stay in the page cache until read. Downloads are four times as many. */
    private long nextBatchBytes() {
      long wanted = Math.max(certainty.firstBytes, (long) (certainty.growth * fetchedBytes));
      return isRemote
          ? Math.min(wanted / 4, DOWNLOAD_BYTES)
          : Math.min(wanted, Math.clamp(Budget.pageCache() / 4, MIN_BATCH_BYTES, MAX_BATCH_BYTES));
    }

    /** Begins the reads of a position. Waits for the reader, and throws once the plan is closed. */
    public void at(long position) throws IOException {
      if (bytes >= Math.clamp(packs.size() * BYTES_PER_PACK, 1, maxBytes) || ++steps >= maxSteps) {
        fetch(Math.max(position, starts.getLast()));
        maxBytes = nextBatchBytes();
        maxSteps = Math.min(GROWTH * maxSteps, MAX_BATCH_STEPS);
      }
      if (isClosed) {
        throw new CancellationException();
      }
    }

    public void frame(FrameId frame) {
      if (frames.add(frame)) {
        bytes += weight(frame);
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
      awaitReader(
          starts.size() > (isRemote ? DOWNLOADS_AHEAD : 1) ? starts.remove() : 0, certainty);
      Set<FrameId> batch = new HashSet<>(frames);
      BooleanSupplier proceed = () -> isRemote ? !isClosed : isBefore(end);
      IoAction fetching = () -> DiskCopy.run(copy, () -> reader.fetch(batch, false, proceed));
      if (isRemote) {
        Thread.startVirtualThread(() -> bestEffort(fetching));
      } else {
        bestEffort(fetching);
      }
      fetchedBytes += bytes;
      starts.add(end);
      frames.clear();
      packs.clear();
      bytes = 0;
      steps = 0;
      release(end);
    }
  }

  private synchronized void awaitReader(long position, Certainty certainty)
      throws InterruptedIOException {
    awaited = position;
    long deadline = System.nanoTime() + MAX_IDLE.toNanos();
    while (reached < position && !isClosed) {
      await();
      if (certainty != Certainty.KNOWN && System.nanoTime() - deadline >= 0) {
        isClosed = true;
      }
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

  /**
   * Whether a position is at most {@code behind} the reader, and at most {@code beyond} the plan.
   */
  public synchronized boolean covers(long position, long behind, long beyond) {
    return !isClosed
        && position >= reached - behind
        && position - beyond <= Math.max(reached, requested);
  }

  /** Whether a read of this position would add seeks to those of the planner. */
  public synchronized boolean isPending(long position) {
    return position >= requested && isRunning && !isClosed;
  }

  /** Reports the reader's position without waiting. */
  public synchronized void pass(long position) {
    if (reached < awaited && position >= awaited) {
      notifyAll();
    }
    reached = Math.max(reached, position);
  }

  /** Waits until the reads of a position have been requested. Overtaking them would cause seeks. */
  public synchronized void reach(long position) throws InterruptedIOException {
    pass(position);
    while (isPending(position)) {
      await();
    }
  }

  @SuppressWarnings("WaitNotInLoop") // the callers loop
  private synchronized void await() throws InterruptedIOException {
    Waits.await("planned reads", () -> wait(MAX_IDLE.toMillis()));
  }

  /** Stops the script and waits for it, unless it may itself be waiting for a network. */
  @Override
  public synchronized void close() {
    isClosed = true;
    notifyAll();
    Waits.untilInterrupted(() -> {
      while (isRunning && !isRemote) {
        wait();
      }
    });
  }
}
