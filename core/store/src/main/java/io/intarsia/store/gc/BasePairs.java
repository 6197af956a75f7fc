package io.intarsia.store.gc;

/**
 * Infers each chunk's base, which the format does not record. Bases are listed in the order of
 * their chunks, except that shared bases appear once.
 */
final class BasePairs {
  private BasePairs() {}

  /** The base of a chunk, by numbers; a guess where chunks share bases. */
  static int base(int chunk, int chunks, int bases) {
    return (int) ((long) chunk * Math.min(chunks, bases) / chunks);
  }
}
