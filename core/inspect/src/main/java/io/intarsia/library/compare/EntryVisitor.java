package io.intarsia.library.compare;

import java.io.IOException;

/** Receives the entries that two trees have at one path. */
@FunctionalInterface
public interface EntryVisitor {
  void entries(EntryPair pair) throws IOException;
}
