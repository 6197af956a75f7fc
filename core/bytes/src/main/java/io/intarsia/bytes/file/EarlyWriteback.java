package io.intarsia.bytes.file;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.linux.Linux;
import io.intarsia.bytes.work.Futures;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Syncs a file repeatedly while it is being filled, so that the final sync has little left to wait
 * for. Merely starting the writeback would leave the data in the disk's write cache, and a virtual
 * disk's cache can hold gigabytes.
 */
public final class EarlyWriteback implements AutoCloseable {
  private static final long INTERVAL_MILLIS = 100;

  private final CountDownLatch stopped = new CountDownLatch(1);
  private final Thread thread;
  private volatile boolean keepsCache = true;
  private volatile @Nullable Throwable failure;

  /** Calls {@code sync} in a background thread, which is never interrupted. */
  public EarlyWriteback(Path file, IoAction sync) {
    thread = Thread.ofPlatform().daemon().name("writeback").start(() -> repeat(file, sync));
  }

  /** From now on, synced data leaves the page cache. This releases the file's POSIX locks. */
  public void dropFromCache() {
    keepsCache = false;
  }

  private void repeat(Path file, IoAction sync) {
    try {
      while (!stopped.await(INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
        sync.run();
        int descriptor = keepsCache ? -1 : Linux.open(file, Linux.O_NONBLOCK);
        if (descriptor >= 0) {
          Linux.dropFromCache(descriptor);
          Linux.close(descriptor);
        }
      }
    } catch (IOException | InterruptedException | RuntimeException | Error e) {
      failure = e;
    }
  }

  /** Stops, and throws if a sync has failed. The final sync would not report that error again. */
  public void finish() throws IOException {
    close();
    Futures.rethrow(failure);
  }

  /** Waits for a running sync, but does not sync the latest writes. */
  @Override
  public void close() {
    stopped.countDown();
    Futures.join(thread);
  }
}
