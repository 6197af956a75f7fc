package io.intarsia.bytes;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** Caches recent data and hole runs for a few sequential readers. Thread-safe. */
public final class HoleCache {
  private static final int CALLERS = 8;

  private final long size;
  private final Finder finder;
  private final AtomicReferenceArray<@Nullable Run> recent = new AtomicReferenceArray<>(CALLERS);
  private final AtomicInteger found = new AtomicInteger();

  /** A run of data or a hole, from some offset inside it up to its exclusive end. */
  public record Run(long start, long end, boolean hole) {
    boolean covers(long offset) {
      return offset >= start && offset < end;
    }
  }

  @FunctionalInterface
  public interface Finder {
    Run find(long offset) throws IOException;
  }

  public HoleCache(long size, Finder finder) {
    this.size = size;
    this.finder = finder;
  }

  public long nextData(long offset) throws IOException {
    if (offset >= size) {
      return size;
    }
    Run run = runAt(offset);
    return run.hole ? run.end : offset;
  }

  public long nextHole(long offset) throws IOException {
    if (offset >= size) {
      return size;
    }
    Run run = runAt(offset);
    return run.hole ? offset : run.end;
  }

  private Run runAt(long offset) throws IOException {
    for (int i = 0; i < CALLERS; i++) {
      Run run = recent.get(i);
      if (run != null && run.covers(offset)) {
        return run;
      }
    }
    Run run = finder.find(offset);
    recent.set(Math.floorMod(found.getAndIncrement(), CALLERS), run);
    return run;
  }
}
