package io.intarsia.server.job;

import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.atomic.AtomicInteger;

/** Does something before one of the calls. */
final class CountedProgress implements Progress {
  private final Progress told;
  private final AtomicInteger left;
  private final Deed deed;

  /** What it does. */
  interface Deed {
    void run() throws IOException;
  }

  CountedProgress(Progress told, int calls, Deed deed) {
    this.told = told;
    this.left = new AtomicInteger(calls);
    this.deed = deed;
  }

  private void count() {
    if (left.getAndDecrement() == 0) {
      try {
        deed.run();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  @Override
  public void begin(String what, long totalBytes) {
    count();
    told.begin(what, totalBytes);
  }

  @Override
  public void advance(long bytes) {
    count();
    told.advance(bytes);
  }

  @Override
  public void end() {
    told.end();
  }
}
