package io.intarsia.store.error;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The key of an encrypted store is missing, wrong or removed. This is deliberately not a {@link
 * StoreException}: code that skips damaged files must not skip files that need another key.
 */
public final class KeyException extends IOException {
  public KeyException(String message) {
    super(message);
  }

  public KeyException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
