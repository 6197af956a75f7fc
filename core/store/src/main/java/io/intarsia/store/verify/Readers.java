package io.intarsia.store.verify;

import io.intarsia.bytes.work.Workers;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Reads for the threads that check frames. One reader cannot feed many of them, so a few reads
 * overlap. They start in order, which keeps the access to a rotating disk nearly sequential.
 */
final class Readers implements AutoCloseable {
  private static final int CHECKERS_PER_READER = 4;
  private static final int MAX_READERS = 4;

  /** Null if the caller is the only reader. */
  private final @Nullable ExecutorService threads;

  @FunctionalInterface
  interface Read {
    void run() throws IOException;
  }

  Readers(int checkers) {
    int count = Math.min(MAX_READERS, Math.ceilDiv(checkers, CHECKERS_PER_READER));
    this.threads =
        count == 1
            ? null
            : Executors.newFixedThreadPool(
                count, Thread.ofPlatform().daemon().name("read-", 0).factory());
  }

  /** Runs the reads and waits for them. Throws the first one's failure. */
  void runAll(List<Read> reads) throws IOException {
    if (threads == null) {
      for (Read read : reads) {
        read.run();
      }
      return;
    }
    List<Callable<Boolean>> tasks = new ArrayList<>();
    for (Read read : reads) {
      tasks.add(() -> {
        read.run();
        return true;
      });
    }
    try {
      for (Future<Boolean> done : threads.invokeAll(tasks)) {
        if (done.state() == Future.State.FAILED) {
          Workers.rethrow(done.exceptionNow());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while verifying", e);
    }
  }

  @Override
  public void close() {
    if (threads != null) {
      threads.shutdownNow();
      threads.close();
    }
  }
}
