package io.intarsia.store.insert;

import io.intarsia.store.chunk.Fingerprint;

/** A stored chunk that needs no base and resembles a new one; {@code storedLength} is estimated. */
public record Base(Fingerprint fingerprint, int length, int storedLength) {
  /** Whether its frame is incompressible, so that similar data probably shares no bytes with it. */
  boolean isDense() {
    return storedLength >= length;
  }
}
