package io.intarsia.store.gc;

import io.intarsia.store.PackId;
import io.intarsia.store.blob.BlobStore;
import io.intarsia.store.pack.PackLayout;
import io.intarsia.store.session.Condemned;
import io.intarsia.store.session.Coordination;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** The files of condemned packs, which go once no session can be using them. */
final class CondemnedFiles {
  private static final long PAUSE_MILLIS = 50;

  private final BlobStore blobs;
  private final Coordination coordination;
  private final long ownSession;
  private final Set<PackId> deleted = new HashSet<>();

  /**
   * @param ownSession uses none of them; 0 for no session
   */
  CondemnedFiles(BlobStore blobs, Coordination coordination, long ownSession) {
    this.blobs = blobs;
    this.coordination = coordination;
    this.ownSession = ownSession;
  }

  /**
   * Deletes those that can be deleted now. As long as {@code condemned} names them, no process
   * looks for them. Under the gc lock.
   *
   * @return their bytes
   */
  long delete() throws IOException {
    Set<PackId> packs = deletable();
    packs.removeAll(deleted);
    if (packs.isEmpty()) {
      return 0;
    }
    long freed = 0;
    blobs.sync(""); // condemned, which a dead process may have written
    try (var _ = coordination.lock(Coordination.Lock.INDEX)) {
      for (PackId pack : packs) {
        freed += size(pack);
        blobs.delete(PackLayout.key(pack));
      }
    }
    deleted.addAll(packs);
    return freed;
  }

  /**
   * Deletes them, and waits for sessions that are going to be renewed or to end.
   *
   * @param timeout for which to wait at most
   * @return their bytes
   */
  long delete(Duration timeout) throws IOException {
    long freed = delete();
    for (long left = timeout.toMillis(); left > 0 && waitingBytes() > 0; left -= PAUSE_MILLIS) {
      try {
        Thread.sleep(PAUSE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return freed;
      }
      freed += delete();
    }
    return freed;
  }

  /** Those that {@link #delete} has deleted. */
  Set<PackId> deleted() {
    return deleted;
  }

  /** Bytes that {@link #delete} would free. */
  long deletableBytes() throws IOException {
    return bytes(deletable());
  }

  /** Bytes of the files of packs. */
  long bytes(Iterable<PackId> packs) throws IOException {
    long bytes = 0;
    for (PackId pack : packs) {
      bytes += size(pack);
    }
    return bytes;
  }

  /** Bytes of those that are still there. */
  long waitingBytes() throws IOException {
    return bytes(condemnedBy(Long.MAX_VALUE));
  }

  /** Those of which every other session has seen that they are condemned. */
  private Set<PackId> deletable() throws IOException {
    if (condemnedBy(Long.MAX_VALUE).isEmpty()) {
      return new HashSet<>();
    }
    long oldestSeen = Long.MAX_VALUE;
    for (Map.Entry<Long, Long> session : coordination.sweep().entrySet()) {
      if (session.getKey() != ownSession) {
        oldestSeen = Math.min(oldestSeen, session.getValue());
      }
    }
    return condemnedBy(oldestSeen);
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
    try {
      return blobs.size(PackLayout.key(pack));
    } catch (NoSuchFileException e) {
      return 0;
    }
  }
}
