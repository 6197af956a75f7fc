package io.intarsia.library.view;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes the disk of a running VM to the read cache, and pauses whenever the VM needs the
 * processors or the host's disk, or the disk is being copied. It does nothing if the data does not
 * fit, or would have to be downloaded.
 */
public final class Prefetch {
  private static final long STEP_BYTES = 64L << 20;
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

  /** A full cache refuses every frame, a busy one only a few. */
  private static final int MAX_REFUSALS_IN_A_ROW = 200;

  private final DiskSession.Use use;
  private final BlockMap map;
  private final Vm vm;
  private int refusals;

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

  Prefetch(DiskSession.Use use, BlockMap map, Vm vm) {
    this.use = use;
    this.map = map;
    this.vm = vm;
  }

  void run() throws IOException {
    if (!fits()) {
      DebugLog.event("no prefetch: the disk is remote, or does not fit in the read cache");
      return;
    }
    Runnable end = use.addVm(true);
    try {
      for (long at = map.nextStoredSegment(0);
          at < map.diskSize() && isWanted();
          at = map.nextStoredSegment(at + BlockMap.SEGMENT_BYTES)) {
        map.visitChunks(at, at + 1, (_, chunk, _, _) -> fetch(chunk));
      }
      if (refusals >= MAX_REFUSALS_IN_A_ROW) {
        DebugLog.event("the prefetch has stopped: the read cache accepts no more frames");
      }
    } finally {
      end.run();
    }
  }

  /** Leaves a tenth for the other chunks in the same frames. */
  private boolean fits() throws IOException {
    long room = use.prefetchableBytes() / 10 * 9;
    for (long at = 0;
        at < map.diskSize() && room > 0 && awaitCopy();
        at = map.nextStored(at + STEP_BYTES)) {
      room -= map.mappedBytes(at, Math.min(at + STEP_BYTES, map.diskSize()));
    }
    return room > 0;
  }

  /** Waits until the disk is not being copied; returns whether the VM is still running. */
  private boolean awaitCopy() {
    while (vm.isRunning() && vm.mayBeCopied()) {
      LockSupport.parkNanos(4 * PAUSE_NANOS);
    }
    return vm.isRunning();
  }

  private boolean isWanted() {
    return vm.isRunning() && refusals < MAX_REFUSALS_IN_A_ROW;
  }

  /** While an active VM finds its data in the cache, prefetching only takes its processors. */
  private boolean wouldDelayVm() {
    return use.isBusy() || vm.isFlushing() || (vm.isActive() && !use.isCold());
  }

  private void fetch(Fingerprint chunk) throws IOException {
    while (awaitCopy() && isWanted() && wouldDelayVm()) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    if (!isWanted()) {
      return;
    }
    if (use.reader().prefetch(chunk)) {
      refusals = 0;
    } else {
      refusals++;
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }
}
