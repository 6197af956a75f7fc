package io.intarsia.directory.kernel;

import io.intarsia.directory.names.NodeAttributes;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Clears setuid bits and capabilities on write, with a cache to avoid queries. Thread-safe. */
final class PrivilegeRemover {
  private final NodeAttributes attributes;

  /** Open files known to have neither setuid or setgid bits nor capabilities. */
  private final Set<Long> unprivileged = ConcurrentHashMap.newKeySet();

  PrivilegeRemover(NodeAttributes attributes) {
    this.attributes = attributes;
  }

  /**
   * Call before a write or truncation; {@code clearsSetId} (non-root) also clears setuid and
   * setgid.
   */
  void beforeWrite(long node, boolean clearsSetId) throws IOException {
    // add first, so that a concurrent invalidation is not lost
    if (unprivileged.add(node) && !attributes.removePrivileges(node, clearsSetId)) {
      unprivileged.remove(node);
    }
  }

  /** Records that a new file has no privileges. */
  void markUnprivileged(long node) {
    unprivileged.add(node);
  }

  /** Call when a file may have gained privileges, or was closed. */
  void invalidate(long node) {
    unprivileged.remove(node);
  }
}
