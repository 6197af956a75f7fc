package io.intarsia.fuse.node;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The entries of a directory, each with a stable position. Thread-safe. */
public interface Directory {
  /** An entry; its name is not to be changed. */
  record Entry(int position, byte[] name, FuseNode node) {}

  @FunctionalInterface
  interface Visitor {
    /** Returns whether more are wanted. */
    boolean entry(Entry entry) throws IOException;
  }

  default boolean isChanging() {
    return false;
  }

  @Nullable Entry find(byte[] name) throws IOException;

  /** The entry at a position; throws {@link ErrnoException} if it is gone. */
  Entry at(int position) throws IOException;

  /** Visits the entries from a position on, in ascending order. */
  void list(int from, Visitor visitor) throws IOException;
}
