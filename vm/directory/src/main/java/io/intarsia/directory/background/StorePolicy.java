package io.intarsia.directory.background;

import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.files.PendingWrites.Pending;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeContents;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Decides when a file is stored. Each version leaves records for good, so their number follows the
 * bytes that were written. Not thread-safe.
 */
final class StorePolicy {
  /** A change of this size is worth a version. */
  private static final long LARGE_BYTES = 256L << 20;

  /** So is a change of this part of a closed file. */
  private static final int LARGE_PART = 4;

  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** How long storing yields the CPU to programs that write file after file. */
  private static final long BUSY_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final OpenFiles files;
  private final StoreLimits limits;

  /** When a small change of each file was last stored. */
  private final Map<Long, Long> smallChanges = new HashMap<>();

  StorePolicy(OpenFiles files, StoreLimits limits) {
    this.files = files;
    this.limits = limits;
  }

  /** The caller is expected to store a file that is due. */
  boolean isDue(Node node) throws IOException {
    Pending pending = files.pending().of(node.id());
    if (pending == null) {
      return true;
    }
    long now = files.pending().now();
    Duration age = Duration.ofNanos(now - pending.firstNanos());
    boolean isQuiet =
        now - pending.lastNanos() > QUIET_NANOS
            && (now - files.pending().lastWriteNanos() > QUIET_NANOS || age.toNanos() > BUSY_NANOS);
    if (age.toNanos() > QUIET_NANOS && has(node, limits.bytes())) {
      return true;
    }
    if (!isQuiet && age.compareTo(limits.large()) <= 0) {
      return false;
    }
    if (node.bytes().content() == 0 || has(node, LARGE_BYTES)) {
      return true;
    }
    boolean isClosed = isQuiet && files.users(node.id()) == 0;
    long dataBytes = files.contents().content(node.bytes().content()).dataBytes();
    if (isClosed && has(node, Math.max(NodeContents.MIN_STORED_BYTES, dataBytes / LARGE_PART))) {
      return true;
    }
    // A closed file need not wait, but its next small change then does.
    smallChanges
        .values()
        .removeIf(stored -> Duration.ofNanos(now - stored).compareTo(limits.small()) > 0);
    boolean isDue =
        age.compareTo(limits.small()) > 0 || (isClosed && !smallChanges.containsKey(node.id()));
    if (isDue) {
      smallChanges.put(node.id(), now);
    }
    return isDue;
  }

  /** Measures only if the estimate says so. Half will do, or it would soon measure again. */
  private boolean has(Node node, long bytes) throws IOException {
    if (files.pending().bytes(node.id()) < bytes) {
      return false;
    }
    long measured = files.host().writtenBytes(node.bytes().written());
    if (measured >= bytes / 2) {
      return true;
    }
    files.pending().measured(node.id(), measured);
    return false;
  }
}
