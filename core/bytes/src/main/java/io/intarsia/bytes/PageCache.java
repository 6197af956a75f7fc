package io.intarsia.bytes;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/** A lock-free, four-way set-associative LRU cache. Two threads may load the same page. */
public final class PageCache {
  private static final int WAYS = 4;

  /** 2^64 divided by the golden ratio: spreads neighbouring numbers. */
  private static final long SPREAD = 0x9E3779B97F4A7C15L;

  private final AtomicReferenceArray<@Nullable Page> pages;
  private final AtomicInteger clock = new AtomicInteger();
  private final int shift;

  private static final class Page {
    final long number;
    final byte[] bytes;

    /** Races lose a use at worst. */
    int lastUse;

    Page(long number, byte[] bytes, int now) {
      this.number = number;
      this.bytes = bytes;
      this.lastUse = now;
    }
  }

  /** The capacity, in pages, is rounded down to a power of two, but is at least 4. */
  public PageCache(int capacity) {
    int sets = Integer.highestOneBit(Math.max(1, capacity / WAYS));
    this.pages = new AtomicReferenceArray<>(sets * WAYS);
    this.shift = Long.SIZE - Integer.numberOfTrailingZeros(sets);
  }

  /** The page, or null when it is not here. Not to be changed by the caller. */
  public byte @Nullable [] get(long number) {
    int first = firstOf(number);
    for (int i = first; i < first + WAYS; i++) {
      Page page = pages.get(i);
      if (page != null && page.number == number) {
        page.lastUse = clock.incrementAndGet();
        return page.bytes;
      }
    }
    return null;
  }

  /** The page, which is loaded and kept if it is not here. Not to be changed by the caller. */
  public byte[] get(long number, RecentlyUsed.Loader<byte[], IOException> loader)
      throws IOException {
    byte[] page = get(number);
    if (page == null) {
      page = loader.load();
      put(number, page);
    }
    return page;
  }

  /** Keeps or replaces a page; the array must not change any more. */
  public void put(long number, byte[] bytes) {
    int now = clock.incrementAndGet();
    int victim = firstOf(number);
    int longest = -1;
    for (int i = firstOf(number), end = i + WAYS; i < end; i++) {
      Page page = pages.get(i);
      int age = page == null || page.number == number ? Integer.MAX_VALUE : now - page.lastUse;
      if (age > longest) {
        longest = age;
        victim = i;
      }
    }
    pages.set(victim, new Page(number, bytes, now));
  }

  private int firstOf(long number) {
    // A shift by 64 would be a shift by 0.
    return shift == Long.SIZE ? 0 : (int) ((number * SPREAD) >>> shift) * WAYS;
  }
}
