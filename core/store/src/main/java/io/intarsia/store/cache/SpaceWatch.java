package io.intarsia.store.cache;

/**
 * Shrinks the read cache while other files fill its disk. Watching the free space covers every
 * writer, including SQLite and QEMU, which could not retry a write that has failed.
 */
public final class SpaceWatch implements AutoCloseable {
  /** The next check comes before a writer of this speed could use up the slack. */
  private static final long FASTEST_BYTES_PER_MILLI = 4 << 20;

  private static final long MIN_PAUSE_MILLIS = 100;
  private static final long MAX_PAUSE_MILLIS = 5000;

  private final CacheDirectory directory;
  private volatile boolean isClosed;

  private SpaceWatch(CacheDirectory directory) {
    this.directory = directory;
  }

  /** Returns after the first check, and repeats it until it is closed. */
  public static SpaceWatch start(CacheDirectory directory) {
    SpaceWatch watch = new SpaceWatch(directory);
    if (directory.isOnHost()) {
      watch.check();
    }
    return watch;
  }

  private void check() {
    if (isClosed) {
      return;
    }
    long pauseMillis = MAX_PAUSE_MILLIS;
    try {
      if (directory.exists()) {
        directory.shrinkToLimit();
        long millis = directory.slackBytes() / FASTEST_BYTES_PER_MILLI;
        pauseMillis = Math.clamp(millis, MIN_PAUSE_MILLIS, MAX_PAUSE_MILLIS);
      }
    } finally {
      Housekeeping.schedule(this::check, pauseMillis);
    }
  }

  @Override
  public void close() {
    isClosed = true;
  }
}
