package io.intarsia.store.session;

import java.io.IOException;
import java.time.Duration;

/**
 * Sends messages to the nodes of a shared store. They are authenticated and encrypted, and a reply
 * belongs to its message. But a message may arrive late, or more than once. Thread-safe.
 */
@FunctionalInterface
public interface NodeCalls {
  /** The limit for a message, and for its reply. */
  int MAX_BYTES = 260 << 10;

  /**
   * Sends a message to the node of a host, and returns the reply.
   *
   * @param host a {@linkplain StoreHost#id host's id}
   * @throws NoNodeException if that host takes no messages
   */
  byte[] call(String host, byte[] message, Duration timeout) throws IOException;

  /** A host has no node that listens for others, or only one that is too old. */
  final class NoNodeException extends IOException {
    public NoNodeException(String reason) {
      super(reason);
    }
  }
}
