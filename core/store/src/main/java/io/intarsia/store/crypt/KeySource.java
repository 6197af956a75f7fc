package io.intarsia.store.crypt;

import io.intarsia.store.error.KeyException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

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

  /**
   * Reads the key file or runs the key command again. Null if the key came from a prompt or a pipe.
   */
  default @Nullable Secret reread() throws IOException {
    return secret();
  }
}
