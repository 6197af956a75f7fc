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
  private static final long NO_EPOCH = -1;

  private final Reachability reachability;
  private final Set<NodeSession> all;
  private @Nullable Session row;
  private long id = RANDOM.nextLong();
  private boolean isIdPublished;
  private long epoch = NO_EPOCH;
  private boolean closed;

  /** This session stays in {@code all} until it is closed. */
  NodeSession(Reachability reachability, Set<NodeSession> all) {
    this.reachability = reachability;
    this.all = all;
    all.add(this);
  }

  /** Registers this session with the database again. */
  void begin(Coordination database) throws IOException {
    Session registered = database.begin();
    Session unused = replaceRow(registered);
    if (unused != null) {
      unused.close();
    }
    long seen;
    synchronized (this) {
      seen = closed ? NO_EPOCH : epoch;
    }
    if (seen != NO_EPOCH) {
      registered.saw(seen);
    }
  }

  /** Returns the session to close: the previous one, or the new one if this is closed. */
  private synchronized @Nullable Session replaceRow(Session registered) {
    if (closed) {
      return registered;
    }
    Session before = row;
    row = registered;
    if (!isIdPublished) {
      id = registered.id();
    }
    return before;
  }

  /** The id in the database, or 0. */
  synchronized long rowId() {
    return row == null ? 0 : row.id();
  }

  /** Never changes once returned, because file names begin with it. */
  @Override
  public synchronized long id() {
    isIdPublished = true;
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
      reachability.ifUp(() -> now.saw(epoch));
    }
  }

  @Override
  public void abandon() throws IOException {
    Session now = end();
    if (now != null) {
      reachability.ifUp(now::abandon);
    }
  }

  @Override
  public void close() throws IOException {
    Session now = end();
    if (now != null) {
      reachability.ifUp(now::close); // otherwise the row expires
    }
  }

  /** Stops re-registering, and returns the session in the database, if any. */
  private synchronized @Nullable Session end() {
    all.remove(this);
    closed = true;
    Session now = row;
    row = null;
    return now;
  }
}
