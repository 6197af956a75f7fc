package io.intarsia.bytes;

import java.util.function.IntPredicate;

/** Binary search over indexes. */
public final class BinarySearch {
  private BinarySearch() {}

  /**
   * Returns the first index from {@code low} that matches, or {@code high} if none below it does.
   *
   * @param matches must be false up to some index and true from there on
   */
  public static int first(int low, int high, IntPredicate matches) {
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (matches.test(middle)) {
        high = middle;
      } else {
        low = middle + 1;
      }
    }
    return low;
  }
}
