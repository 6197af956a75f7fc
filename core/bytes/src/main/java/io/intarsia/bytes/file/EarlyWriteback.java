package io.intarsia.bytes.file;

import io.intarsia.bytes.linux.Linux;
import io.intarsia.bytes.work.Waits;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Syncs a file repeatedly while it is being filled, so that the final sync has little left to wait
 * for. Merely starting the writeback would leave the data in the disk's write cache, and a virtual
 * disk's cache can hold gigabytes. Write errors are left for the final sync: Linux reports them to
 * every descriptor that was open when they occurred.
 */
public final class EarlyWriteback implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofMillis(100);

  private final Thread thread;
  private volatile boolean keepsCache = true;

  /** The file is opened for reading at intervals, so the caller must hold no POSIX lock on it. */
  public EarlyWriteback(Path file) {
    thread = Thread.ofPlatform().daemon().name("writeback").start(() -> repeat(file));
  }

  /** From now on, synced data leaves the page cache. */
  public void dropFromCache() {
    keepsCache = false;
  }

  private void repeat(Path file) {
    try {
      while (true) {
        Thread.sleep(INTERVAL);
        int descriptor = Linux.open(file, Linux.O_NONBLOCK);
        if (descriptor < 0) {
          return;
        }
        var _ = Linux.fdatasync(descriptor);
        if (!keepsCache) {
          Linux.dropFromCache(descriptor);
        }
        Linux.close(descriptor);
      }
    } catch (InterruptedException e) {
      // closed
    }
  }

  /** Waits until the file is no longer open, but does not sync the latest writes. */
  @Override
  public void close() {
    thread.interrupt();
    Waits.untilInterrupted(thread::join);
  }
}
