package io.intarsia.directory.files;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Tracks when and how much each file was written since it was last stored. Thread-safe. */
public final class PendingWrites {
  private static final int BLOCK_BYTES = 4096;

  private final LongSupplier clock;
  private final Map<Long, Pending> files = new ConcurrentHashMap<>();
  private volatile long lastWriteNanos;

  /**
   * The times of a file's first and last unstored writes.
   *
   * @param bytes an estimate, in which a block that was overwritten may count each time
   */
  public record Pending(long firstNanos, long lastNanos, long bytes) {}

  /** The clock counts nanoseconds, like {@link System#nanoTime}. */
  public PendingWrites(LongSupplier clock) {
    this.clock = clock;
    this.lastWriteNanos = clock.getAsLong();
  }

  public long now() {
    return clock.getAsLong();
  }

  /** Records a change, which adds no bytes if it only zeroes or truncates. */
  void add(long node, long bytes) {
    long now = now();
    lastWriteNanos = now;
    files.merge(
        node,
        new Pending(now, now, Math.ceilDiv(bytes, BLOCK_BYTES) * BLOCK_BYTES),
        (old, next) -> new Pending(old.firstNanos, next.lastNanos, old.bytes + next.bytes));
  }

  /** Records the writes that an earlier mount has left. */
  public void resume(long node, long ageNanos, long bytes) {
    files.put(node, new Pending(now() - ageNanos, now(), bytes));
  }

  /** Replaces the estimate with a measurement. */
  public void measured(long node, long bytes) {
    files.computeIfPresent(node, (_, old) -> new Pending(old.firstNanos, old.lastNanos, bytes));
  }

  /** When any file was last written. */
  public long lastWriteNanos() {
    return lastWriteNanos;
  }

  /** Null if a file has no overlay, and was not written since it was mounted or frozen. */
  public @Nullable Pending of(long node) {
    return files.get(node);
  }

  public long bytes(long node) {
    Pending pending = files.get(node);
    return pending == null ? 0 : pending.bytes;
  }

  /** Records that the writes up to an instant, with so many bytes, have been stored. */
  void stored(long node, long sealedNanos, long bytes) {
    files.computeIfPresent(
        node, (_, old) -> new Pending(sealedNanos, old.lastNanos, Math.max(0, old.bytes - bytes)));
  }

  void remove(long node) {
    files.remove(node);
  }
}
