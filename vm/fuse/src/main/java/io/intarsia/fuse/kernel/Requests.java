package io.intarsia.fuse.kernel;

import java.io.Closeable;
import java.io.IOException;
import java.util.Set;

/** Handles the kernel's requests for a mount. */
public interface Requests extends Closeable {

  /** Writes the reply; false if there is none. An {@code ErrnoException} sends its errno. */
  boolean answer(Message message) throws IOException;

  /** The optional capabilities to request from the kernel. */
  Set<Capability> capabilities();

  /**
   * How many threads read requests. They take turns, so if requests are answered one at a time
   * anyway, each further thread only makes the processor's caches colder.
   */
  default int threads() {
    return 16;
  }

  String path(long node);

  /** Called after the last request. */
  @Override
  void close() throws IOException;
}
