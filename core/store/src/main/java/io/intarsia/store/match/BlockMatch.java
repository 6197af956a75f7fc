package io.intarsia.store.match;

import io.intarsia.store.chunk.Fingerprint;

/** A block found at {@code from} in a chunk; beyond {@code length} (at least 1) it is zeros. */
public record BlockMatch(Fingerprint chunk, int from, int length) {}
