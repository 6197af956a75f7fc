package io.intarsia.library.view;

import io.intarsia.bytes.IoConsumer;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.FrameId;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.read.ReadPlan;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Brings a disk, or what its boot trace names, into this host's caches before any read asks for it.
 * The read planner fetches one batch at a time. Frames are decoded only if the read cache keeps
 * them.
 */
public final class Prefetch {
  /** A VM's own requests may have to queue behind a batch. */
  private static final long BATCH_BYTES = 8 << 20;

  private static final long STEP_BYTES = 64L << 20;
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final long MAX_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

  /** A full cache refuses every frame, a busy one only a few. */
  private static final int MAX_REFUSALS_IN_A_ROW = 200;

  private final ChunkReader reader;
  private final BooleanSupplier proceed;
  private final IoConsumer<Fingerprint> afterFetch;

  /** One chunk of each frame. */
  private final Map<FrameId, Fingerprint> batch = new LinkedHashMap<>();

  private long batchBytes;
  private boolean isTrace;

  /** The VM for which the disk is prefetched. */
  public interface Vm {
    boolean isRunning();

    /** Whether it has just read or written. */
    boolean isActive();

    /** Whether it is waiting for syncs, which writes to the cache would delay. */
    boolean isFlushing();

    /** Whether its disk is being copied, or no read has yet shown what the client is. */
    boolean mayBeCopied();
  }

  private Prefetch(
      ChunkReader reader, BooleanSupplier proceed, IoConsumer<Fingerprint> afterFetch) {
    this.reader = reader;
    this.proceed = proceed;
    this.afterFetch = afterFetch;
  }

  /** Prefetches the chunks that {@code trace} lists, in that order. */
  public static void boot(ChunkReader reader, IoConsumer<BlockMap.ChunkVisitor> trace)
      throws IOException {
    IoConsumer<Fingerprint> decoding =
        chunk -> {
          if (reader.decodeToReadCache(chunk)) {
            reader.decode(chunk); // an earlier boot's frame may have left the page cache
          }
        };
    Prefetch prefetch = new Prefetch(reader, () -> true, decoding);
    prefetch.isTrace = true;
    trace.accept((_, chunk, _, _) -> prefetch.add(chunk));
    prefetch.flush();
  }

  /**
   * Fetches a whole disk without decoding it. It pauses half of the time, to leave bandwidth for
   * others. Returns false if {@code proceed}, which must be thread-safe, has cancelled it.
   */
  public static boolean download(ChunkReader reader, BlockMap map, BooleanSupplier proceed)
      throws IOException {
    long[] resumed = {System.nanoTime()};
    IoConsumer<Fingerprint> pausing =
        _ -> {
          long busyNanos = System.nanoTime() - resumed[0];
          if (busyNanos > PAUSE_NANOS) {
            Waits.await(
                "a download",
                () -> TimeUnit.NANOSECONDS.sleep(Math.min(busyNanos, MAX_PAUSE_NANOS)));
            resumed[0] = System.nanoTime();
          }
        };
    return new Prefetch(reader, proceed, pausing).run(map);
  }

  /**
   * Writes the disk of a running VM to the read cache, and pauses whenever the VM needs the
   * processors or the host's disk, or the disk is being copied. It does nothing if the data does
   * not fit, or would have to be downloaded.
   */
  static void fillReadCache(DiskSession.Use use, BlockMap map, Vm vm) throws IOException {
    if (!fits(use, map, vm)) {
      DebugLog.event("no prefetch: the disk is remote, or does not fit in the read cache");
      return;
    }
    int[] refusals = {0};
    IoConsumer<Fingerprint> decoding =
        chunk -> {
          while (awaitCopy(vm) && (vm.isFlushing() || use.isBusy(vm.isActive()))) {
            LockSupport.parkNanos(PAUSE_NANOS);
          }
          refusals[0] = use.reader().decodeToReadCache(chunk) ? 0 : refusals[0] + 1;
          if (refusals[0] > 0) {
            LockSupport.parkNanos(PAUSE_NANOS);
          }
        };
    BooleanSupplier isWanted = () -> vm.isRunning() && refusals[0] < MAX_REFUSALS_IN_A_ROW;
    if (!new Prefetch(use.reader(), isWanted, decoding).run(map) && vm.isRunning()) {
      DebugLog.event("the prefetch has stopped: the read cache accepts no more frames");
    }
  }

  /** Leaves a tenth for the other chunks in the same frames. */
  private static boolean fits(DiskSession.Use use, BlockMap map, Vm vm) throws IOException {
    long room = use.prefetchableBytes() / 10 * 9;
    for (long at = 0;
        at < map.diskSize() && room > 0 && awaitCopy(vm);
        at = map.nextStored(at + STEP_BYTES)) {
      room -= map.mappedBytes(at, Math.min(at + STEP_BYTES, map.diskSize()));
    }
    return room > 0;
  }

  /** Waits until the disk is not being copied; returns whether the VM is still running. */
  private static boolean awaitCopy(Vm vm) {
    while (vm.isRunning() && vm.mayBeCopied()) {
      LockSupport.parkNanos(4 * PAUSE_NANOS);
    }
    return vm.isRunning();
  }

  private boolean run(BlockMap map) throws IOException {
    for (long at = map.nextStoredSegment(0);
        at < map.diskSize() && proceed.getAsBoolean();
        at = map.nextStoredSegment(at + BlockMap.SEGMENT_BYTES)) {
      map.visitChunks(at, at + 1, (_, chunk, _, _) -> add(chunk));
    }
    flush();
    return proceed.getAsBoolean();
  }

  private void add(Fingerprint chunk) throws IOException {
    FrameId frame = reader.require(chunk).frame();
    batchBytes += batch.putIfAbsent(frame, chunk) == null ? ReadPlan.weight(frame) : 0;
    if (batchBytes >= BATCH_BYTES) {
      flush();
    }
  }

  private void flush() throws IOException {
    reader.fetch(batch.keySet(), isTrace, proceed);
    for (Fingerprint chunk : batch.values()) {
      if (proceed.getAsBoolean()) {
        afterFetch.accept(chunk);
      }
    }
    batch.clear();
    batchBytes = 0;
  }
}
