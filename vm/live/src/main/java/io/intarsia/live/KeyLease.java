package io.intarsia.live;

import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.StoreHost;
import java.io.Closeable;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tells a cluster's other hosts which data key protects an open live image. Thread-safe. */
final class KeyLease implements Closeable {
  private final @Nullable StoreHost host;
  private final long id;
  private Coordination.@Nullable Held held;
  private int epoch = 1;
  private boolean isClosed;

  /** Does nothing without a host. */
  KeyLease(@Nullable StoreHost host, long id) {
    this.host = host;
    this.id = id;
  }

  /**
   * Whether a live image is advertised with this epoch or a later one.
   *
   * @param present the result of {@link StoreHost#present}
   */
  static boolean hasReached(Set<String> present, long id, int epoch) {
    String prefix = prefix(id);
    return present.stream()
        .filter(name -> name.matches(prefix + "[0-9]{1,9}"))
        .anyMatch(name -> Integer.parseInt(name.substring(prefix.length())) >= epoch);
  }

  private static String prefix(long id) {
    return "live-key/" + id + "/";
  }

  synchronized void advertise(int newEpoch) throws IOException {
    if (host != null && !isClosed && newEpoch > epoch) {
      try (Coordination.Held _ = held) {
        held = host.use(prefix(id) + newEpoch);
        epoch = newEpoch;
      }
    }
  }

  @Override
  public synchronized void close() throws IOException {
    isClosed = true;
    if (held != null) {
      held.close();
    }
  }
}
