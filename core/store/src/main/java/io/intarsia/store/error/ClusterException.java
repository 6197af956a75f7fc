package io.intarsia.store.error;

import org.jspecify.annotations.Nullable;

/** A cluster is misconfigured or not responding. */
public final class ClusterException extends StoreException {
  public ClusterException(String message) {
    super(message);
  }

  public ClusterException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
