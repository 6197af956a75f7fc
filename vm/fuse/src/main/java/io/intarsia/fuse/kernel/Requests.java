package io.intarsia.fuse.kernel;

import java.io.Closeable;
import java.io.IOException;
import java.util.Set;

/** Answers what the kernel asks of a mount. Called by several threads. */
public interface Requests extends Closeable {

  /** Writes the reply, or returns false if there is none. A {@code Refusal} sends an errno. */
  boolean answer(Message message) throws IOException;

  /** The tasks that it takes over from the kernel. */
  Set<Duty> duties();

  String path(long node);

  /** Called after the last request. */
  @Override
  void close() throws IOException;
}
