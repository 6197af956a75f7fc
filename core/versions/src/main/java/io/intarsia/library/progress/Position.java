package io.intarsia.library.progress;

import io.intarsia.store.StoreProgress;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Adapts the store's progress reports. The task begins with the first report and ends when this
 * object is closed.
 */
public final class Position implements StoreProgress, AutoCloseable {
  private final Progress progress;
  private final String what;
  private final AtomicLong reported = new AtomicLong(-1);

  public Position(Progress progress, String what) {
    this.progress = progress;
    this.what = what;
  }

  @Override
  public void reached(long bytes, long ofBytes) {
    long before = reported.getAndSet(bytes);
    if (before < 0) {
      progress.begin(what, ofBytes);
    }
    progress.advance(bytes - Math.max(0, before));
  }

  @Override
  public void warn(String text) {
    progress.note(text);
  }

  @Override
  public void close() {
    progress.end();
  }
}
