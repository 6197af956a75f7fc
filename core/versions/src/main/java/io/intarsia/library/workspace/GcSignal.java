package io.intarsia.library.workspace;

import io.intarsia.store.StoreBackend;
import io.intarsia.store.index.IndexTrace;
import java.io.IOException;
import java.time.Duration;

/**
 * Signals to a long-lived session that gc has changed pack states and is waiting for it. In a
 * directory store, the check is almost free. In a cluster, it would need a database query, so it is
 * skipped and sessions are only renewed every minute.
 */
public final class GcSignal {
  /** The polling interval. */
  public static final Duration SECOND = Duration.ofSeconds(1);

  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final StoreBackend location;
  private final long initial;

  /** Must be created before the session begins. */
  public GcSignal(StoreBackend location) throws IOException {
    this.location = location;
    this.initial = poll();
  }

  /** How long gc waits for sessions to react to the signal. */
  public static Duration timeout(StoreBackend location) {
    return location.host() == null ? TIMEOUT : Duration.ZERO;
  }

  /** Whether gc has begun to wait since this was created. */
  public boolean isGiven() throws IOException {
    return poll() != initial;
  }

  private long poll() throws IOException {
    return location.host() == null ? IndexTrace.condemned(location.blobs()) : 0;
  }
}
