package io.intarsia.store.gc;

import io.intarsia.bytes.work.Waits;
import io.intarsia.store.PackId;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.blob.Blobs;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The files of condemned packs, which are deleted once no session can be using them. */
final class CondemnedFiles {
  private static final long PAUSE_MILLIS = 50;

  private final BlobStore blobs;
  private final Coordination coordination;
  private final long ownSession;
  private final Set<PackId> deleted = new HashSet<>();

  /** Does not wait for {@code ownSession}, which is 0 if there is none. */
  CondemnedFiles(BlobStore blobs, Coordination coordination, long ownSession) {
    this.blobs = blobs;
    this.coordination = coordination;
    this.ownSession = ownSession;
  }

  /**
   * Deletes the files no longer in use and returns their size. No process looks for them while
   * {@code condemned} lists them. Requires the gc lock.
   */
  long delete() throws IOException {
    Set<PackId> packs = deletable();
    packs.removeAll(deleted);
    if (packs.isEmpty()) {
      return 0;
    }
    long freed = 0;
    blobs.sync(""); // a dead process may have written the condemned list without syncing it
    try (var _ = coordination.lock(Coordination.Lock.INDEX)) {
      for (PackId pack : packs) {
        freed += size(pack);
        blobs.delete(PackLayout.key(pack));
      }
    }
    deleted.addAll(packs);
    return freed;
  }

  /** Also waits up to {@code timeout} for sessions to be renewed or to end. */
  long delete(Duration timeout) throws IOException {
    long freed = delete();
    for (long left = timeout.toMillis(); left > 0 && waitingBytes() > 0; left -= PAUSE_MILLIS) {
      if (!Waits.untilInterrupted(() -> Thread.sleep(PAUSE_MILLIS))) {
        return freed;
      }
      freed += delete();
    }
    return freed;
  }

  Set<PackId> deleted() {
    return deleted;
  }

  /** Bytes that {@link #delete} would free. */
  long deletableBytes() throws IOException {
    return bytes(deletable());
  }

  long bytes(Iterable<PackId> packs) throws IOException {
    long bytes = 0;
    for (PackId pack : packs) {
      bytes += size(pack);
    }
    return bytes;
  }

  /** The size of the condemned packs that have not been deleted yet. */
  long waitingBytes() throws IOException {
    return bytes(condemnedBy(Long.MAX_VALUE));
  }

  /** The packs that every other session has seen to be condemned. */
  private Set<PackId> deletable() throws IOException {
    if (condemnedBy(Long.MAX_VALUE).isEmpty()) {
      return new HashSet<>();
    }
    long oldestSeen = Long.MAX_VALUE;
    for (Map.Entry<Long, Long> session : sessions().entrySet()) {
      if (session.getKey() != ownSession) {
        oldestSeen = Math.min(oldestSeen, session.getValue());
      }
    }
    return condemnedBy(oldestSeen);
  }

  /** Outside gc, dead sessions are left to the next writer, which publishes their packs. */
  private Map<Long, Long> sessions() throws IOException {
    boolean isGc = ownSession != 0;
    return isGc || !coordination.hasDeadSessions() ? coordination.sweep() : coordination.live();
  }

  private Set<PackId> condemnedBy(long epoch) throws IOException {
    Set<PackId> packs = new HashSet<>();
    Condemned.read(blobs)
        .packs()
        .forEach((pack, state) -> {
          if (state.state() == Condemned.CONDEMNED && state.epoch() <= epoch) {
            packs.add(pack);
          }
        });
    return packs;
  }

  private long size(PackId pack) throws IOException {
    return Blobs.sizeIfPresent(blobs, PackLayout.key(pack));
  }
}
