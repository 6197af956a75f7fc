package io.intarsia.fuse.node;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * What is in a directory. Entries have positions by which they are found again. Each method may be
 * called by several threads.
 */
public interface Directory {
  /** Positions are below it. */
  int MAX_POSITION = (1 << 28) - 2;

  /** An entry; its name is not to be changed. */
  record Entry(int position, byte[] name, Node node) {}

  /** Takes entries. */
  @FunctionalInterface
  interface Visitor {
    /** Returns whether more are wanted. */
    boolean entry(Entry entry) throws IOException;
  }

  /** Whether entries come and go. */
  boolean isChanging();

  /** The entry of a name, or null. */
  @Nullable Entry find(byte[] name) throws IOException;

  /**
   * The entry of a position.
   *
   * @throws Refusal if it has gone
   */
  Entry at(int position) throws IOException;

  /** Visits the entries from a position on, in ascending order. */
  void list(int from, Visitor visitor) throws IOException;
}
