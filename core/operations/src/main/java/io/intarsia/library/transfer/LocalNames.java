package io.intarsia.library.transfer;

import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.chunk.FingerprintList;
import io.intarsia.store.chunk.FingerprintSet;
import org.jspecify.annotations.Nullable;

/** Maps objects' shared names to their names in an encrypted store. Thread-safe. */
final class LocalNames {
  private final FingerprintSet shared = new FingerprintSet();
  private final FingerprintList local = new FingerprintList();

  synchronized void put(Fingerprint name, Fingerprint localName) {
    local.set(shared.number(name), localName);
  }

  synchronized @Nullable Fingerprint get(Fingerprint name) {
    int number = shared.indexOf(name);
    return number < 0 ? null : local.get(number);
  }
}
