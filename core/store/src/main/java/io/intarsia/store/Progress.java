package io.intarsia.store;

/** Receives the progress of long work in a store. */
@FunctionalInterface
public interface Progress {
  /**
   * Called by any thread, also by several at once.
   *
   * @param bytes done so far
   * @param ofBytes to be done in all
   */
  void reached(long bytes, long ofBytes);
}
