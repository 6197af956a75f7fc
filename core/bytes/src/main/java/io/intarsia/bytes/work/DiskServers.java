package io.intarsia.bytes.work;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The NBD servers and mounts that serve the disks of one opened store. While one runs, a guest may
 * depend on any read of that store, in any thread. When the last one stops, no read is worth
 * waiting for. Thread-safe.
 */
public final class DiskServers {
  private final Set<Object> running = ConcurrentHashMap.newKeySet();
  private final Set<Object> stopping = ConcurrentHashMap.newKeySet();

  public void started(Object server) {
    running.add(server);
  }

  /** Lets waiting reads fail. Disconnect the clients first, so that they see no error. */
  public void stopping(Object server) {
    stopping.add(server);
    running.remove(server);
  }

  /** Lets the work that follows, such as a commit, wait for an outage again. */
  public void stopped(Object server) {
    stopping.remove(server);
  }

  public boolean areRunning() {
    return !running.isEmpty();
  }

  boolean areStopping() {
    return running.isEmpty() && !stopping.isEmpty();
  }
}
