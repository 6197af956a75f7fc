package io.intarsia.store.error;

import org.jspecify.annotations.Nullable;

/** A store that several hosts share is described wrongly, or does not answer. */
public final class ClusterException extends StoreException {
  public ClusterException(String message) {
    super(message);
  }

  public ClusterException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
