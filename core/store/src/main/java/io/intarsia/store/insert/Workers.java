package io.intarsia.store.insert;

import io.intarsia.bytes.work.WorkerPool;
import java.util.concurrent.Executor;

/**
 * Executors for a store's background work. No task holds anything that the caller waits for, so
 * running tasks on the caller's thread is safe.
 *
 * @param compressors the default for compression
 * @param sealers for sealing packs, which blocks on the disk, and for index merges
 */
public record Workers(Executor compressors, Executor sealers) {
  /** Uses background threads. */
  public static final Workers THREADS =
      new Workers(WorkerPool.shared("compress", Integer.MAX_VALUE), Workers::start);

  private static void start(Runnable task) {
    Thread.ofPlatform().daemon().name("seal").start(task);
  }
}
