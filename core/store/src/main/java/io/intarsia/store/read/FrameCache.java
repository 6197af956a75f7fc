package io.intarsia.store.read;

import io.intarsia.bytes.DiskCopy;
import io.intarsia.bytes.work.Budget;
import io.intarsia.bytes.work.DiskServers;
import io.intarsia.store.FrameId;
import io.intarsia.store.cache.CacheCounter;
import io.intarsia.store.cache.FrameFiles;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.frame.ScratchBuffers;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A process's access to decompressed frames. They come from memory, from the store's read cache if
 * it is in use, or from their packs. Concurrent requests for a frame share one load. Frames are
 * immutable, so this may outlive sessions and serve several stores. Thread-safe.
 */
public final class FrameCache {
  /** Concurrent loads of large frames, each of which needs memory outside the cache. */
  private static final int MAX_LOADING = 8;

  /** The holders may be waiting for a bucket that is down, while this frame is on the host. */
  private static final long PERMIT_WAIT_MILLIS = 250;

  /** A longer frame takes milliseconds to decompress. */
  private static final int SMALL_FRAME_BYTES = 256 << 10;

  /** A guest has a cache of its own, so its small frames get only a fraction of the memory. */
  private static final int VM_FRAME_COST = 4;

  private static final long COLD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** About one seek. The limit lets the disk of a busy VM move too. */
  private static final int COPY_PAUSE_MILLIS = 10;

  private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

  private final AtomicInteger vms = new AtomicInteger();
  private final AtomicInteger demandedLoads = new AtomicInteger();
  private final Semaphore demandPermits = new Semaphore(MAX_LOADING);
  private final Semaphore streamPermits = new Semaphore(MAX_LOADING);
  private final Map<FrameId, CompletableFuture<Boolean>> loading = new ConcurrentHashMap<>();
  private final ScratchBuffers buffers = new ScratchBuffers();
  private final Admission admission;
  private final MemoryFrames memory;
  private final boolean readsFilesAhead;
  private volatile boolean usesFiles;
  private volatile long largeMissNanos = System.nanoTime() - COLD_NANOS;

  /** Where a store's frames come from. */
  record Source(PackReader packs, @Nullable FrameFiles files, DiskServers servers) {}

  /** Takes the limit for the heap. */
  public FrameCache(long maxBytes) {
    this(maxBytes, 1);
  }

  /** For readers that pass over their frames several times, which does not justify a file. */
  public FrameCache(long maxBytes, int expectedPasses) {
    this.admission = new Admission(expectedPasses);
    this.readsFilesAhead = expectedPasses > 1;
    this.memory = new MemoryFrames(maxBytes);
  }

  /** Uses the read cache of each store until {@link #clear}. */
  public void useFiles() {
    usesFiles = true;
  }

  /** Writes large frames to the read cache at their first use, until the result is run. */
  public Runnable addVm() {
    vms.incrementAndGet();
    return vms::decrementAndGet;
  }

  /** Fills the rest of a buffer from an offset in a frame. The position stays. */
  void read(FrameId frame, Source source, int from, ByteBuffer into, @Nullable DiskCopy copy)
      throws IOException {
    while (!memory.read(frame, from, into) && !readFile(frame, files(source), from, into)) {
      CompletableFuture<Boolean> other = load(frame, source, from, into, copy);
      if (other == null) {
        return;
      }
      await(other, source);
    }
  }

  private @Nullable FrameFiles files(Source source) {
    return usesFiles && source.files != null && source.files.isOn() ? source.files : null;
  }

  /** A reader that makes several passes returns to most blocks, and each would cost a seek. */
  private boolean readFile(FrameId frame, @Nullable FrameFiles files, int from, ByteBuffer into) {
    return files != null
        && (!readsFilesAhead || files.readAhead(frame))
        && files.read(frame, from, into);
  }

  /** Loads a frame that will be requested soon, unless it is cached or already being loaded. */
  void decode(FrameId frame, Source source, @Nullable DiskCopy copy) throws IOException {
    FrameFiles files = files(source);
    if (!memory.has(frame) && !(files != null && files.readAhead(frame))) {
      var _ = load(frame, source, 0, NOTHING, copy);
    }
  }

  /** Whether a frame can be read without its pack. */
  boolean hasFile(FrameId frame, Source source) {
    FrameFiles files = files(source);
    return files != null && files.has(frame);
  }

  /**
   * Pauses a copy while other readers wait for frames. It must hold no load that they could need.
   */
  void giveWay(@Nullable DiskCopy copy) {
    for (int i = 0; copy != null && i < COPY_PAUSE_MILLIS && demandedLoads.get() > 0; i++) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
    }
  }

  /** Whether a prefetch would only take processors from requests, or from an active VM. */
  public boolean isBusy(boolean isVmActive) {
    // Missing large frames costs a VM more than sharing the processors.
    boolean isCold = System.nanoTime() - largeMissNanos < COLD_NANOS;
    return loading.size() >= Budget.threadLimit() || (isVmActive && !isCold);
  }

  /**
   * Writes a frame to the read cache; false if it was refused. Requests do not share this load,
   * since its thread has a low priority.
   */
  boolean decodeToReadCache(FrameId frame, Source source) throws IOException {
    FrameFiles files = files(source);
    if (files == null) {
      return false;
    }
    if (files.has(frame) || loading.containsKey(frame)) {
      return true;
    }
    byte[] plain = buffers.take(frame.plainLength());
    try {
      return files.write(
          frame,
          FrameFiles.Evicts.IDLE,
          () -> {
            try {
              source.packs.read(frame, plain);
              return plain;
            } catch (IOException e) {
              throw new UncheckedIOException(e); // not a fault of the cache
            }
          });
    } catch (UncheckedIOException e) {
      throw e.getCause();
    } finally {
      buffers.give(plain);
    }
  }

  /** Reads from the pack and returns null, or returns another thread's load of the same frame. */
  private @Nullable CompletableFuture<Boolean> load(
      FrameId frame, Source source, int from, ByteBuffer into, @Nullable DiskCopy copy)
      throws IOException {
    if (isLarge(frame) && copy == null && into.hasRemaining()) {
      largeMissNanos = System.nanoTime();
    } else if (isLarge(frame)) {
      giveWay(copy);
    }
    CompletableFuture<Boolean> own = new CompletableFuture<>();
    CompletableFuture<Boolean> other = loading.putIfAbsent(frame, own);
    if (other != null) {
      return other;
    }
    boolean isAhead = !into.hasRemaining();
    boolean isStreamed = isAhead || copy != null;
    Semaphore permits = isStreamed ? streamPermits : demandPermits;
    boolean hasPermit = isLarge(frame) && acquire(permits);
    demandedLoads.addAndGet(isStreamed ? 0 : 1);
    try {
      if (!memory.read(frame, from, into)) {
        byte[] plain = buffers.take(frame.plainLength());
        source.packs.read(frame, plain);
        into.put(into.position(), plain, from, into.remaining());
        int cost = vms.get() > 0 && !isStreamed && !isLarge(frame) ? VM_FRAME_COST : 1;
        memory.put(frame, plain, into.remaining(), isStreamed, cost);
        offer(frame, plain, source, isAhead, copy);
      }
      return null;
    } catch (IOException | RuntimeException | Error e) {
      own.completeExceptionally(e);
      throw e;
    } finally {
      demandedLoads.addAndGet(isStreamed ? 0 : -1);
      permits.release(hasPermit ? 1 : 0);
      loading.remove(frame);
      own.complete(true);
    }
  }

  static boolean isLarge(FrameId frame) {
    return frame.plainLength() > SMALL_FRAME_BYTES;
  }

  private static boolean acquire(Semaphore permits) {
    try {
      return permits.tryAcquire(PERMIT_WAIT_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Passes a frame to the read cache if it is admitted, and releases its buffer. */
  private void offer(
      FrameId frame, byte[] plain, Source source, boolean isAhead, @Nullable DiskCopy copy) {
    if (usesFiles && source.files != null) {
      CacheCounter.MISSES.increment();
    }
    FrameFiles files = files(source);
    FrameFiles.Evicts evicts =
        files == null
            ? null
            : admission.miss(frame, vms.get() > 0 && !isAhead, copy, files.limitBytes());
    if (files == null || evicts == null) {
      buffers.give(plain);
      return;
    }
    Runnable write =
        () -> {
          if (files.write(frame, evicts, () -> plain)) {
            memory.finish(frame);
          }
          buffers.give(plain);
        };
    if (files.runLater(write, plain.length)) {
      return;
    }
    if (isAhead || isLarge(frame)) {
      write.run();
    } else {
      buffers.give(plain); // another miss costs no more than waiting for this write
    }
  }

  /** Throws the failure of another thread's load, unless it concerns only that thread. */
  private static void await(CompletableFuture<Boolean> load, Source source) throws IOException {
    try {
      load.join();
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof IOException cause)) {
        throw e;
      }
      // The holder of a store lock gives up on an outage that a guest waits for.
      boolean mayRetry =
          cause instanceof ClosedChannelException
              || (cause instanceof ClusterException && source.servers.areRunning());
      if (!mayRetry || Thread.currentThread().isInterrupted()) {
        throw cause;
      }
    }
  }

  /** Frees the heap. The read cache keeps its files. */
  public void clear() {
    usesFiles = false;
    memory.clear();
    admission.forget();
    buffers.clear();
  }
}
