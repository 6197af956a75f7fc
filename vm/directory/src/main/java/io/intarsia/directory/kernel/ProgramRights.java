package io.intarsia.directory.kernel;

import io.intarsia.directory.names.Attributes;
import java.io.IOException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Clears setuid bits and capabilities on write, with a cache to avoid queries. Thread-safe. */
final class ProgramRights {
  private final Attributes attributes;

  /** Open files that have none. */
  private final Set<Long> without = ConcurrentHashMap.newKeySet();

  ProgramRights(Attributes attributes) {
    this.attributes = attributes;
  }

  /** Call before a write or truncation; {@code bits} (non-root) also clears setuid and setgid. */
  void written(long node, boolean bits) throws IOException {
    // first, so that a change of the rights meanwhile is seen
    if (without.add(node) && !attributes.withdrawRights(node, bits)) {
      without.remove(node);
    }
  }

  /** A file was made that has none. */
  void none(long node) {
    without.add(node);
  }

  /** The file may have got some, or is open no more. */
  void unknown(long node) {
    without.remove(node);
  }
}
