package io.intarsia.bytes;

import java.io.IOException;

/** A {@link Runnable} that may fail with an I/O error. */
@FunctionalInterface
public interface IoAction {
  void run() throws IOException;
}
