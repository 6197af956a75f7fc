package io.intarsia.library.checkout;

import io.intarsia.library.workspace.GcSignal;
import io.intarsia.library.workspace.Workspace;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.index.IndexTrace;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The store session of a check-out. A check-out may take hours, so it renews the session every
 * minute and whenever gc is waiting, at points where it holds no chunk locations. Not thread-safe.
 */
public final class ReadingSession {
  public static final Duration MINUTE = Duration.ofMinutes(1);

  private final Workspace workspace;
  private final Fingerprint manifest;
  private final long renewalNanos;
  private long lastPollNanos = System.nanoTime();
  private long lastRenewalNanos = lastPollNanos;
  private GcSignal gcSignal;
  private IndexTrace seen;
  private @Nullable ChunkReader reader;

  /** Checks for gc activity at intervals of {@code renewal}. */
  public ReadingSession(Workspace workspace, Fingerprint manifest, Duration renewal)
      throws IOException {
    this.workspace = workspace;
    this.manifest = manifest;
    this.renewalNanos = renewal.toNanos();
    this.gcSignal = new GcSignal(workspace.location());
    this.seen = IndexTrace.of(workspace.location().blobs());
  }

  /** A reader that is valid until the next renewal. */
  public ChunkReader reader() throws IOException {
    ChunkReader known = reader;
    if (known == null) {
      known = workspace.store().bulkReader();
      reader = known;
    }
    return known;
  }

  /** Renews the session if gc has run and the version still exists; true if the reader changed. */
  public boolean renew() throws IOException {
    return isDue() && renewNow();
  }

  /** Like {@link #renew}, after {@link #isDue} has returned true. */
  boolean renewNow() throws IOException {
    gcSignal = new GcSignal(workspace.location());
    IndexTrace now = IndexTrace.of(workspace.location().blobs());
    if (now.equals(seen) || !workspace.renewStore(manifest)) {
      return false;
    }
    seen = now;
    reader = null;
    return true;
  }

  /** True once for each time that a renewal is due. */
  boolean isDue() throws IOException {
    long now = System.nanoTime();
    boolean isOld = now - lastRenewalNanos >= renewalNanos;
    if (!isOld && now - lastPollNanos < GcSignal.SECOND.toNanos()) {
      return false;
    }
    lastPollNanos = now;
    if (isOld || gcSignal.isGiven()) {
      lastRenewalNanos = now;
      return true;
    }
    return false;
  }
}
