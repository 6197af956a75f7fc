package io.intarsia.store.crypt;

import io.intarsia.store.error.KeyException;
import java.io.IOException;

/** Supplies the key of a store; called only if the store is encrypted. */
@FunctionalInterface
public interface KeySource {
  /** For stores that are not encrypted. */
  KeySource NONE =
      () -> {
        throw new KeyException("the store is encrypted, and no key was given");
      };

  /** Throws {@link KeyException} if no key is available. */
  Secret secret() throws IOException;
}
