package io.intarsia.bytes;

/**
 * Predicts whether a reader will need whole pages, as it does in a scan of large inode tables. If
 * it needed nearly all pages of a sample in full, the same is assumed for a limited number of
 * further pages. Then the next sample starts. Thread-safe.
 */
final class ReadDensity {
  private static final int SAMPLE_PAGES = 256;
  private static final int MIN_FILLED_PAGES = SAMPLE_PAGES * 3 / 4;
  private static final int PREDICTED_PAGES = 4 * SAMPLE_PAGES;

  private int sampled;
  private int filled;
  private int predicted;

  /** Counts the first read in a page, and returns whether to load all of that page. */
  synchronized boolean predictNewPage() {
    if (predicted > 0) {
      predicted--;
      filled = 0;
      return true;
    }
    if (++sampled == SAMPLE_PAGES) {
      predicted = filled >= MIN_FILLED_PAGES ? PREDICTED_PAGES : 0;
      sampled = 0;
      filled = 0;
    }
    return false;
  }

  /** Counts a page that turned out to be needed in full. */
  synchronized void countFilledPage() {
    filled++;
  }
}
