package io.intarsia.bytes.file;

import io.intarsia.bytes.linux.Linux;
import io.intarsia.bytes.work.Waits;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Has the kernel write a file to the disk while the file is being filled, so that the final sync
 * has little left to wait for. The data stays in the page cache. Write errors are left for that
 * sync to report.
 */
public final class EarlyWriteback implements AutoCloseable {
  private static final Duration INTERVAL = Duration.ofMillis(100);

  /** As the length for {@code sync_file_range}. */
  private static final long TO_THE_END = 0;

  private final Thread thread;

  private EarlyWriteback(Thread thread) {
    this.thread = thread;
  }

  /** The file is opened for reading at intervals, so the caller must hold no POSIX lock on it. */
  public static EarlyWriteback start(Path file) {
    return new EarlyWriteback(
        Thread.ofPlatform().daemon().name("writeback").start(() -> repeat(file)));
  }

  private static void repeat(Path file) {
    try {
      while (true) {
        Thread.sleep(INTERVAL);
        int descriptor = Linux.open(file, Linux.O_NONBLOCK);
        if (descriptor < 0) {
          return;
        }
        Linux.startWriteback(descriptor, 0, TO_THE_END);
        Linux.close(descriptor);
      }
    } catch (InterruptedException e) {
      // closed
    }
  }

  /** Waits until the file is no longer open, but not until its data is on the disk. */
  @Override
  public void close() {
    thread.interrupt();
    Waits.untilInterrupted(thread::join);
  }
}
