package io.intarsia.store.insert;

import com.github.luben.zstd.Zstd;
import io.intarsia.bytes.work.Budget;
import io.intarsia.bytes.work.Futures;
import io.intarsia.store.PackId;
import io.intarsia.store.StoreOptions;
import io.intarsia.store.StoreSettings;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.frame.BufferPool;
import io.intarsia.store.frame.Fingerprints;
import io.intarsia.store.frame.FrameCodec;
import io.intarsia.store.index.PendingIndex;
import io.intarsia.store.pack.PackFrame;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.pack.PackWriter;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes chunks and objects into packs. One thread calls; compression runs on an executor, sealing
 * on threads of its own. The number of frames in flight is bounded, and a caller that has to wait
 * compresses if no worker does, so that it advances even if the executor never runs anything.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A frame holds its {@code permits} from before it is queued until it has been appended or
 *       discarded, even if it changes lanes. Only the writer acquires them, and holds no lock then.
 *       Once it has had all of them, no frame is in flight, and it may use the packs without a
 *       lock.
 *   <li>The lock order is: the append lock of {@code dependents}, that of {@code chunks}, and then
 *       {@code sealings} or a lane's queue. The append lock of {@code objects} is never held with
 *       another. No thread waits for an append lock; its holder checks for ready frames again after
 *       unlocking.
 *   <li>Sealing needs neither frame permits nor an append lock, so a wait for {@code sealings}
 *       ends.
 *   <li>The first {@code failure} is final. Later frames are discarded, but still return their
 *       permits.
 * </ul>
 */
public final class Pipeline {
  /** Frames of objects are smaller, since single objects are read. */
  private static final int MAX_OBJECT_FRAME = 256 << 10;

  /** Bounds the bytes in flight, so that many CPUs or large frames cannot exhaust the heap. */
  private static final int MAX_IN_FLIGHT_BYTES = Budget.scaled(96 << 20);

  /** One for each lane, and one that is being compressed. */
  private static final int MIN_IN_FLIGHT = 4;

  /** From this level on, a zstd context is several times as large as its frame. */
  private static final int FIRST_HIGH_LEVEL = 6;

  private static final int FRAMES_PER_HIGH_CONTEXT = 16;

  /** Plain, compressed and delta-compressed. */
  private static final int BUFFERS_PER_FRAME = 3;

  /** A frame in flight takes a permit for each of these, but no more than a task's. */
  private static final int BYTES_PER_PERMIT = 128 << 10;

  /** Frames share a task, as waking a thread for each would cost a good part of compressing it. */
  private static final int PERMITS_PER_TASK = 8;

  /** Delta compression is judged by up to this much data at a time, since frames vary. */
  private static final int MAX_TRIAL_BYTES = 2 << 20;

  private static final int FRAMES_PER_TRIAL = 16;

  private static final int MAX_SEALINGS = 2;
  private static final int WAIT_MILLIS = 20;

  private final BlobStore blobs;
  private final Supplier<PackId> packIds;
  private final StoreOptions options;
  private final FrameCodec codec;
  private final Fingerprints fingerprints;
  private final Prefixes prefixes;
  private final WriteCheck check;
  private final DeltaBackoff backoff;
  private final DeltaBackoff denseBackoff;
  private final DeltaBackoff smallBackoff;
  private final Executor compressors;
  private final Executor sealers;
  private final PackLane chunks;
  private final PackLane dependents;
  private final PackLane objects;
  private final BufferPool buffers;
  private final Permits permits = new Permits();
  private final Semaphore sealings = new Semaphore(MAX_SEALINGS);
  private final AtomicInteger runningTasks = new AtomicInteger();
  private final AtomicLong storedBytes = new AtomicLong();
  private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

  /** Frames in flight that no task has been started for. */
  private final List<Runnable> waiting = new ArrayList<>();

  private int waitingPermits;

  public Pipeline(
      BlobStore blobs,
      Supplier<PackId> packIds,
      StoreSettings settings,
      FrameCodec codec,
      Fingerprints fingerprints,
      Prefixes prefixes,
      Executor compressors,
      Executor sealers,
      PendingIndex pending) {
    this.blobs = blobs;
    this.packIds = packIds;
    StoreOptions options = settings.options();
    this.options = options;
    this.codec = codec;
    this.fingerprints = fingerprints;
    this.prefixes = prefixes;
    int trialBytes =
        Math.max(
            options.frameSize(), Math.min(MAX_TRIAL_BYTES, FRAMES_PER_TRIAL * options.frameSize()));
    this.backoff = new DeltaBackoff(trialBytes);
    this.denseBackoff = new DeltaBackoff(trialBytes);
    this.smallBackoff = new DeltaBackoff(trialBytes);
    this.compressors = compressors;
    this.sealers = sealers;

    this.buffers = new BufferPool((int) Zstd.compressBound(options.frameSize()));
    this.check = new WriteCheck(codec, buffers, settings.checksFrames());
    int objectFrame = Math.min(options.frameSize(), MAX_OBJECT_FRAME);
    this.chunks = new PackLane(this, pending, PackLayout.CHUNKS, options.frameSize());
    this.dependents = new PackLane(this, pending, PackLayout.DEPENDENT, options.frameSize());
    this.objects = new PackLane(this, pending, PackLayout.OBJECTS, objectFrame);
    adaptToBudget();
  }

  /** A semaphore whose total can change while permits are held. Only the writer changes it. */
  private static final class Permits extends Semaphore {
    private static final long serialVersionUID = 1L;

    private int total;

    Permits() {
      super(0);
    }

    void resize(int newTotal) {
      reducePermits(Math.max(0, total - newTotal));
      release(Math.max(0, newTotal - total));
      total = newTotal;
    }
  }

  /** Adapts the frames in flight, and the buffers kept for them, to the current share of memory. */
  private void adaptToBudget() {
    boolean isHigh = options.compressionLevel() >= FIRST_HIGH_LEVEL;
    long contextBytes = isHigh ? (long) FRAMES_PER_HIGH_CONTEXT * options.frameSize() : 0;
    int taskBytes = Math.max(options.frameSize(), PERMITS_PER_TASK * BYTES_PER_PERMIT);
    int tasks = maxInFlight(Budget.threads(contextBytes), taskBytes);
    if (permits.total != tasks * PERMITS_PER_TASK) {
      permits.resize(tasks * PERMITS_PER_TASK);
      buffers.keepAtMost((long) BUFFERS_PER_FRAME * tasks * taskBytes);
    }
  }

  /** How many tasks are in flight at most. */
  static int maxInFlight(int threads, int taskBytes) {
    int wanted = threads == 1 ? MIN_IN_FLIGHT : MIN_IN_FLIGHT + threads;
    return Math.clamp(MAX_IN_FLIGHT_BYTES / (2 * taskBytes), MIN_IN_FLIGHT, wanted);
  }

  /** With which other chunks a chunk shares its frame. */
  public enum Framing {
    SHARED,
    /** Only with others that are kept apart. */
    APART,
    /** With none, in a small frame. */
    ALONE
  }

  /** Adds a chunk that is not pending; a base must be no longer than a frame. Writer thread. */
  public void addChunk(
      Fingerprint chunk, byte[] bytes, int offset, int length, @Nullable Base base, Framing framing)
      throws IOException {
    throwFailure();
    (base == null ? chunks : dependents).add(chunk, bytes, offset, length, base, framing);
  }

  /** Whether to delta-compress a chunk of this length. */
  public boolean trusts(Base base, int length, boolean inSmallFrame) {
    return backoff(inSmallFrame, base.isDense()).allows(length);
  }

  private DeltaBackoff backoff(boolean inSmallFrame, boolean inDense) {
    return inSmallFrame ? smallBackoff : inDense ? denseBackoff : backoff;
  }

  /** Copies a frame of chunks that are not pending; retains the array. Writer thread. */
  public void addFrame(PackFrame frame, byte[] stored) throws IOException {
    throwFailure();
    startTask(); // the copy cannot be appended before these frames
    (frame.codec() == PackLayout.PREFIXED ? dependents : chunks).add(frame, stored);
  }

  /** Adds an encoded object that is not pending. Writer thread. */
  public void addObject(Fingerprint fingerprint, byte[] encoded) throws IOException {
    throwFailure();
    objects.add(fingerprint, encoded, 0, encoded.length, null, Framing.SHARED);
  }

  public long storedBytes() {
    return storedBytes.get();
  }

  /** Seals the packs of chunks in the background. More may be added afterwards. */
  public void sealChunks() throws IOException {
    chunks.flush();
    dependents.flush();
    awaitFrames();
    throwFailure();
    chunks.seal();
    dependents.seal();
  }

  /** Seals all packs and waits until they are durable. More may be added afterwards. */
  public void seal() throws IOException {
    chunks.flush();
    dependents.flush();
    objects.flush();
    awaitFrames();
    throwFailure();
    chunks.seal();
    dependents.seal();
    objects.seal();
    awaitSealers();
    throwFailure();
  }

  /** Discards unsealed packs, even if the thread is interrupted. */
  public void abandon() throws IOException {
    failure.compareAndSet(null, new IOException("writing to the store was canceled"));
    boolean interrupted = Thread.interrupted();
    try {
      awaitFrames();
      closeAll(chunks::abandon, dependents::abandon, objects::abandon, this::awaitSealers);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Closes each in turn, even if an earlier one fails. */
  private static void closeAll(Closeable a, Closeable b, Closeable c, Closeable d)
      throws IOException {
    try (d;
        c;
        b;
        a) {
      return;
    }
  }

  BlobStore blobs() {
    return blobs;
  }

  BufferPool buffers() {
    return buffers;
  }

  PackId nextPackId() {
    return packIds.get();
  }

  long packSize() {
    return options.packSize();
  }

  private static int permits(FrameJob job) {
    return Math.clamp(Math.ceilDiv(job.capacity(), BYTES_PER_PERMIT), 1, PERMITS_PER_TASK);
  }

  void acquirePermits(FrameJob job) throws IOException {
    acquire(permits(job));
    if (failure.get() != null) {
      permits.release(permits(job));
      throwFailure();
    }
  }

  private void awaitFrames() throws IOException {
    startTask();
    acquire(permits.total);
    assert permits.availablePermits() == 0 : "a frame returned its permits twice";
    assert chunks.isIdle() && dependents.isIdle() && objects.isIdle();
    permits.release(permits.total);
  }

  private void acquire(int count) throws IOException {
    try {
      while (!permits.tryAcquire(count)) {
        // A writer that is busy with a frame cannot feed the workers when they finish theirs.
        boolean hasCompressed =
            runningTasks.get() == 0
                && (compressUnclaimed(chunks)
                    || compressUnclaimed(dependents)
                    || compressUnclaimed(objects));
        if (!hasCompressed && permits.tryAcquire(count, WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
          return;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while writing to the store", e);
    }
  }

  private boolean compressUnclaimed(PackLane lane) {
    FrameJob job = lane.unclaimed();
    if (job != null) {
      run(lane, job);
    }
    return job != null;
  }

  /** Has a frame compressed once there are enough for a task. Writer thread. */
  void schedule(PackLane lane, FrameJob job) {
    waiting.add(() -> run(lane, job));
    waitingPermits += permits(job);
    if (waitingPermits >= PERMITS_PER_TASK) {
      startTask();
      adaptToBudget();
    }
  }

  private void startTask() {
    if (waiting.isEmpty()) {
      return;
    }
    List<Runnable> jobs = List.copyOf(waiting);
    waiting.clear();
    waitingPermits = 0;
    Runnable task =
        () -> {
          runningTasks.incrementAndGet();
          try {
            jobs.forEach(Runnable::run);
          } finally {
            runningTasks.decrementAndGet();
          }
        };
    try {
      compressors.execute(task);
    } catch (RejectedExecutionException e) {
      task.run();
    }
  }

  private void run(PackLane lane, FrameJob job) {
    if (!job.claim()) {
      return;
    }
    try {
      job.compress(codec, fingerprints, buffers, prefixes, check);
    } catch (IOException | RuntimeException | Error e) {
      failure.compareAndSet(null, e);
      job.fail();
    }
    lane.drain();
  }

  /** Called in order, by one thread at a time for each lane. */
  void append(PackLane lane, FrameJob job) {
    assert lane.holdsAppendLock();
    FrameJob.Result result = job.result();
    if (lane == dependents && result != null) {
      DeltaBackoff judged = backoff(job.isSmall(), job.hasDenseBases());
      judged.recordOutcome(result.isPrefixed(), job.capacity());
      if (!result.isPrefixed()) {
        chunks.takeOver(job);
        return;
      }
    }
    try {
      if (failure.get() == null && result != null) {
        lane.append(job, result);
      }
      job.release(buffers);
    } catch (IOException | RuntimeException | Error e) {
      failure.compareAndSet(null, e);
    } finally {
      permits.release(permits(job));
    }
  }

  /** Seals in the background, or inline if no thread starts; waits while two are being sealed. */
  void seal(PackWriter pack, Runnable sealed) throws IOException {
    sealings.acquireUninterruptibly();
    try {
      sealers.execute(() -> sealNow(pack, sealed));
    } catch (RejectedExecutionException | OutOfMemoryError e) {
      sealNow(pack, sealed);
    }
  }

  private void sealNow(PackWriter pack, Runnable sealed) {
    try (pack) {
      pack.seal();
      storedBytes.addAndGet(pack.length());
      sealed.run();
    } catch (IOException | RuntimeException | Error e) {
      failure.compareAndSet(null, e);
    } finally {
      sealings.release();
    }
  }

  private void awaitSealers() throws IOException {
    try {
      sealings.acquire(MAX_SEALINGS);
      assert sealings.availablePermits() == 0 : "a pack returned its permit twice";
      sealings.release(MAX_SEALINGS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while writing to the store", e);
    }
  }

  private void throwFailure() throws IOException {
    Futures.rethrow(failure.get());
  }
}
