package io.intarsia.store;

/** Receives the progress of long work in a store. */
@FunctionalInterface
public interface StoreProgress {
  /** May be called concurrently from any thread; {@code ofBytes} is the total. */
  void reached(long bytes, long ofBytes);

  /** Reports a part of the work that had to be left undone. */
  default void warn(String text) {}
}
