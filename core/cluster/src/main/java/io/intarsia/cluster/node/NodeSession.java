package io.intarsia.cluster.node;

import io.intarsia.store.session.Coordination;
import io.intarsia.store.session.Session;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A session that survives a database outage by re-registering afterwards. The database rejects
 * writes that began under the old session. Thread-safe.
 */
final class NodeSession implements Session {
  private static final SecureRandom RANDOM = new SecureRandom();
  private static final long NONE_SEEN = -1;

  private final Reachability reach;
  private final Set<NodeSession> all;
  private @Nullable Session row;
  private long id = RANDOM.nextLong();
  private boolean begun;
  private long epoch = NONE_SEEN;
  private boolean closed;

  /** This session stays in {@code all} until it is closed. */
  NodeSession(Reachability reach, Set<NodeSession> all) {
    this.reach = reach;
    this.all = all;
    all.add(this);
  }

  /** Registers this session with the database again. */
  void begin(Coordination database) throws IOException {
    Session made = database.begin();
    Session unused = take(made);
    if (unused != null) {
      unused.close();
    }
    long seen;
    synchronized (this) {
      seen = closed ? NONE_SEEN : epoch;
    }
    if (seen != NONE_SEEN) {
      made.saw(seen);
    }
  }

  /** Returns the session to close: the previous one, or the new one if this is closed. */
  private synchronized @Nullable Session take(Session made) {
    if (closed) {
      return made;
    }
    Session before = row;
    row = made;
    if (!begun) {
      id = made.id();
    }
    return before;
  }

  /** The id in the database, or 0. */
  synchronized long rowId() {
    return row == null ? 0 : row.id();
  }

  /** Its own id never changes, since names of files begin with it. */
  @Override
  public synchronized long id() {
    begun = true;
    return id;
  }

  @Override
  public void saw(long epoch) throws IOException {
    Session now;
    synchronized (this) {
      this.epoch = epoch;
      now = row;
    }
    if (now != null) {
      reach.ifUp(() -> now.saw(epoch));
    }
  }

  @Override
  public void close() throws IOException {
    all.remove(this);
    Session now;
    synchronized (this) {
      closed = true;
      now = row;
      row = null;
    }
    if (now != null) {
      reach.ifUp(now::close); // otherwise the row expires
    }
  }
}
