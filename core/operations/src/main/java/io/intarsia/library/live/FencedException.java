package io.intarsia.library.live;

import io.intarsia.library.error.LibraryException;

/** A live image was taken over or discarded while this process had it open. */
public final class FencedException extends LibraryException {
  FencedException(String name) {
    super(
        "the live image '%s' was taken over or discarded by another host, so its flushes fail here; stop its VM on this host"
            .formatted(name));
  }
}
