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
   * Obtains the key again, because the store no longer accepts it: reads the key file or runs the
   * key command again, but never prompts. Null if that is impossible, as for a pipe.
   */
  default @Nullable Secret reread() throws IOException {
    return secret();
  }

  /** Another key to try if {@link #secret} does not open the store, or null. */
  default @Nullable Secret alternative() throws IOException {
    return null;
  }

  /** Receives the advice to replace a key that is weak or depends on its encoding. */
  default void warn(String message) {}
}
