package io.intarsia.store.session;

import java.io.IOException;
import java.time.Instant;
import java.util.Map;

/**
 * Coordination for processes that cannot write to the store. They have no session, change nothing,
 * and their locks keep no other process out. They may miss changes that others make meanwhile.
 */
public record ReadOnlyCoordination(Coordination others) implements Coordination {
  @Override
  public Held lock(Lock lock) {
    return () -> {};
  }

  @Override
  public Held tryLock(Lock lock) {
    return lock(lock);
  }

  @Override
  public Session begin() {
    throw new IllegalStateException("the store is open read-only");
  }

  @Override
  public Map<Long, Long> sweep() throws IOException {
    return live();
  }

  @Override
  public Map<Long, Long> live() throws IOException {
    return others.live();
  }

  @Override
  public boolean hasDeadSessions() throws IOException {
    return others.hasDeadSessions();
  }

  @Override
  public Instant now() throws IOException {
    return others.now();
  }
}
