package io.intarsia.store.read;

import io.intarsia.bytes.DiskCopy;
import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.work.Budget;
import io.intarsia.store.FrameId;
import io.intarsia.store.cache.CacheCounter;
import io.intarsia.store.cache.FrameFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A process's access to decompressed frames. They come from the store's read cache if it is in use,
 * and those that it does not take are kept on the heap. Concurrent requests for a frame share one
 * load. A {@link DiskCopy} reads from both, but keeps what it loads apart. Frames are immutable, so
 * this may outlive sessions and serve several stores. Thread-safe.
 */
public final class FrameCache {
  /** Concurrent loads, each of which needs memory outside the cache. */
  static final int MAX_LOADING = 8;

  private static final long COLD_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** About one seek. */
  private static final Duration COPY_PAUSE = Duration.ofMillis(10);

  /** A frame that one copy loads more often has its chunks all over the disk, and gets a file. */
  private static final int MAX_COPY_LOADS = 3;

  private final UrgentLoads urgent = new UrgentLoads();
  private final Semaphore copyPermits = new Semaphore(MAX_LOADING);
  private final Semaphore loadPermits = new Semaphore(MAX_LOADING);
  private final Map<FrameId, CompletableFuture<Boolean>> loading = new ConcurrentHashMap<>();
  private final ScratchBuffers buffers = new ScratchBuffers();
  private final Admission admission;
  private final HeapFrames heap;
  private final boolean readsFilesAhead;
  private final CopyFrames copied;
  private volatile boolean usesFiles;
  private volatile long loadedNanos = System.nanoTime() - COLD_NANOS;

  /** Where a store's frames come from. */
  record Source(PackReader packs, @Nullable FrameFiles files) {}

  /** Takes the limit for the heap. */
  public FrameCache(long maxBytes) {
    this(maxBytes, 1);
  }

  /** For readers that pass over their frames several times, which does not justify a file. */
  public FrameCache(long maxBytes, int expectedPasses) {
    this.admission = new Admission(expectedPasses);
    this.readsFilesAhead = expectedPasses > 1;
    this.heap = new HeapFrames(maxBytes);
    this.copied = new CopyFrames(maxBytes / 2);
  }

  /** Uses the read cache of each store until {@link #clear}. */
  public void useFiles() {
    usesFiles = true;
  }

  /**
   * Writes frames to the read cache at their first use, until the result is run.
   *
   * @param isPrefetching whether the VM's whole disk is to be cached, and so also what it streams
   */
  public Runnable addVm(boolean isPrefetching) {
    return admission.addVm(isPrefetching);
  }

  /** Fills the rest of a buffer from an offset in a frame. The position stays. */
  void read(FrameId frame, Source source, int from, ByteBuffer into, @Nullable DiskCopy copy)
      throws IOException {
    FrameFiles files = files(source);
    while (!(files != null && files.readIfOpen(frame, from, into))
        && !readHeap(frame, from, into)) {
      giveWay(copy);
      CompletableFuture<Boolean> own = new CompletableFuture<>();
      CompletableFuture<Boolean> other = loading.putIfAbsent(frame, own);
      if (other != null) {
        await(other);
        continue;
      }
      share(
          frame,
          own,
          () -> {
            if (!readHeap(frame, from, into)
                && !(files != null && readFile(files, frame, from, into))) {
              if (copy == null) {
                loadUrgently(frame, source, from, into);
              } else {
                loadForCopy(frame, source, from, into, copy);
              }
            }
          });
      return;
    }
  }

  private @Nullable FrameFiles files(Source source) {
    return usesFiles ? source.files : null;
  }

  /** A reader that makes several passes returns to most blocks, and each would cost a seek. */
  private boolean readFile(FrameFiles files, FrameId frame, int from, ByteBuffer into) {
    return (readsFilesAhead && files.readAhead(frame) && files.readIfOpen(frame, from, into))
        || files.read(frame, from, into);
  }

  private boolean readHeap(FrameId frame, int from, ByteBuffer into) {
    byte[] plain = heap.find(frame);
    if (plain != null) {
      copy(plain, from, into);
    }
    return plain != null || copied.read(frame, from, into);
  }

  private static void copy(byte[] plain, int from, ByteBuffer into) {
    into.put(into.position(), plain, from, into.remaining());
  }

  /** Loads a frame that will be requested soon, unless it is cached or already being loaded. */
  void expect(FrameId frame, Source source, @Nullable DiskCopy copy) throws IOException {
    FrameFiles files = files(source);
    if (loading.containsKey(frame) || isCached(frame, files)) {
      return;
    }
    giveWay(copy);
    CompletableFuture<Boolean> own = new CompletableFuture<>();
    if (loading.putIfAbsent(frame, own) == null) {
      share(
          frame,
          own,
          () -> {
            if (copy != null) {
              if (!copied.has(frame)) {
                loadForCopy(frame, source, 0, ByteBuffer.allocate(0), copy);
              }
            } else if (!isCached(frame, files) && !(files != null && files.isClaimed(frame))) {
              load(frame, source, true, _ -> {});
            }
          });
    }
  }

  private boolean isCached(FrameId frame, @Nullable FrameFiles files) {
    return heap.find(frame) != null
        || copied.has(frame)
        || (files != null && files.readAhead(frame));
  }

  /** Whether the read cache has answered all recent requests. */
  boolean isWarm(Source source) {
    return files(source) != null && loading.isEmpty() && !isCold();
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
    if (copy != null) {
      urgent.await(COPY_PAUSE);
    }
  }

  /** Whether requests keep all processors busy with loads. */
  public boolean isBusy() {
    return loading.size() >= Budget.threadLimit();
  }

  /** Whether a request has just missed, so that the next ones probably will too. */
  public boolean isCold() {
    return System.nanoTime() - loadedNanos < COLD_NANOS;
  }

  /**
   * Writes a frame to the read cache; false if it was refused. Requests do not share this load,
   * since its thread has a low priority.
   */
  boolean prefetch(FrameId frame, Source source) throws IOException {
    FrameFiles files = files(source);
    if (files == null) {
      return false;
    }
    if (files.has(frame) || loading.containsKey(frame)) {
      return true;
    }
    try (FrameFiles.Claim claim = files.claim(frame, FrameFiles.Reason.PREFETCHED)) {
      if (claim == null) {
        return files.isClaimed(frame) || files.has(frame);
      }
      byte[] plain = buffers.take(frame.plainLength());
      try {
        source.packs.read(frame, plain);
        return claim.write(plain);
      } finally {
        buffers.give(plain);
      }
    }
  }

  /** Runs a load that is registered in {@link #loading}, and notifies its waiters. */
  private void share(FrameId frame, CompletableFuture<Boolean> result, IoAction load)
      throws IOException {
    try {
      load.run();
    } catch (IOException | RuntimeException | Error e) {
      result.completeExceptionally(e);
      throw e;
    } finally {
      loading.remove(frame);
      result.complete(true);
    }
  }

  private void loadUrgently(FrameId frame, Source source, int from, ByteBuffer into)
      throws IOException {
    urgent.begin();
    try {
      load(frame, source, false, plain -> copy(plain, from, into));
    } finally {
      urgent.end();
    }
  }

  private void loadForCopy(FrameId frame, Source source, int from, ByteBuffer into, DiskCopy copy)
      throws IOException {
    FrameFiles files = files(source);
    if (files != null) {
      CacheCounter.MISSES.increment();
    }
    copyPermits.acquireUninterruptibly();
    try (FrameFiles.Claim claim =
        files != null && copy.countLoad(frame) > MAX_COPY_LOADS
            ? files.claim(frame, FrameFiles.Reason.COPIED)
            : null) {
      byte[] plain = buffers.take(frame.plainLength());
      source.packs.read(frame, plain);
      copy(plain, from, into);
      if (claim == null || !claim.write(plain)) {
        copied.put(frame, plain, into.remaining());
      }
      buffers.give(plain);
    } finally {
      copyPermits.release();
    }
  }

  private void load(FrameId frame, Source source, boolean isAhead, Consumer<byte[]> user)
      throws IOException {
    loadedNanos = System.nanoTime();
    loadPermits.acquireUninterruptibly();
    try (FrameFiles.Claim claim = claim(frame, files(source), isAhead)) {
      byte[] plain =
          claim == null ? new byte[frame.plainLength()] : buffers.take(frame.plainLength());
      source.packs.read(frame, plain);
      user.accept(plain);
      if (claim != null && claim.write(plain)) {
        buffers.give(plain);
      } else {
        heap.put(frame, plain, isAhead);
      }
    } finally {
      loadPermits.release();
    }
  }

  private FrameFiles.@Nullable Claim claim(
      FrameId frame, @Nullable FrameFiles files, boolean isAhead) {
    if (files == null) {
      return null;
    }
    CacheCounter.MISSES.increment();
    FrameFiles.Reason reason = admission.miss(frame, isAhead, files.directory().limitBytes());
    return reason == null ? null : files.claim(frame, reason);
  }

  /** Throws the failure of another thread's load, unless only that thread was interrupted. */
  private static void await(CompletableFuture<Boolean> load) throws IOException {
    try {
      load.join();
    } catch (CompletionException e) {
      if (!(e.getCause() instanceof IOException cause)) {
        throw e;
      }
      if (!(cause instanceof ClosedChannelException) || Thread.currentThread().isInterrupted()) {
        throw cause;
      }
    }
  }

  /** Frees the heap. The read cache keeps its files. */
  public void clear() {
    usesFiles = false;
    heap.clear();
    copied.clear();
    admission.forget();
    buffers.clear();
  }
}
