package io.intarsia.store.error;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * An encrypted store cannot be opened: the key is missing, wrong or removed. This is no {@link
 * StoreException}, since the store is sound. Code that goes on without a damaged file must not go
 * on without a file that merely needs another key.
 */
public final class KeyException extends IOException {
  private static final long serialVersionUID = 1;

  public KeyException(String message) {
    super(message);
  }

  public KeyException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
