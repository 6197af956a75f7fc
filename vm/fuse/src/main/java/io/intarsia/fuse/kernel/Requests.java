package io.intarsia.fuse.kernel;

import java.io.Closeable;
import java.io.IOException;
import java.util.Set;

/** Answers what the kernel asks of a mount. Called by several threads. */
public interface Requests extends Closeable {

  /**
   * Puts the reply into the message.
   *
   * @return false if the request has none
   * @throws io.intarsia.fuse.node.Refusal to answer with an error number
   */
  boolean answer(Message message) throws IOException;

  /** What it does in place of the kernel. */
  Set<Duty> duties();

  /** The path of a node below the mount point, for messages. */
  String path(long node);

  /** Called after the last request. */
  @Override
  void close() throws IOException;
}
