package io.intarsia.directory.background;

import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.linux.Errno;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.storing.FileStorer;
import io.intarsia.directory.storing.SpaceGuard;
import java.io.IOException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs background tasks, and repeats a failed one at ever longer intervals. Thread-safe. */
final class Attempts {
  private static final long FIRST_DELAY_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** Each attempt takes space for a while, and must be followed by gc. */
  private static final long NO_ROOM_DELAY_NANOS = TimeUnit.MINUTES.toNanos(10);

  private static final long MAX_DELAY_NANOS = TimeUnit.HOURS.toNanos(12);

  private final OpenFiles files;
  private final Consumer<String> notes;
  private final Map<Object, Failure> failures = new ConcurrentHashMap<>();

  /**
   * @param enoughBytes the free space that ends the delay
   */
  private record Failure(long nanos, long delayNanos, long enoughBytes) {}

  Attempts(OpenFiles files, Consumer<String> notes) {
    this.files = files;
    this.notes = notes;
  }

  /**
   * @param key identifies the task
   * @param problem begins the message about a failure
   */
  void run(Object key, IoSupplier<String> problem, IoAction task) throws IOException {
    long now = files.pending().now();
    Failure last = failures.get(key);
    if (last != null
        && now - last.nanos < last.delayNanos
        && files.host().usableBytes() < last.enoughBytes) {
      return;
    }
    try {
      task.run();
      failures.remove(key);
    } catch (IOException e) {
      if (!FileStorer.isGone(e)) {
        DebugLog.failed("background work of the live directory", e);
        failures.values().removeIf(old -> now - old.nanos > 2 * MAX_DELAY_NANOS);
        failures.put(key, next(last, e));
        notes.accept(problem.get() + ": " + e.getMessage());
      }
    }
  }

  private Failure next(@Nullable Failure last, IOException e) throws IOException {
    long delay = last == null ? FIRST_DELAY_NANOS : Math.min(MAX_DELAY_NANOS, 2 * last.delayNanos);
    long now = files.pending().now();
    if (e instanceof SpaceGuard.NoRoomException noRoom) {
      return new Failure(
          now, Math.max(delay, NO_ROOM_DELAY_NANOS), noRoom.usableBytes() * 3 / 2 + 1);
    }
    return new Failure(now, Errno.isFull(e) ? FIRST_DELAY_NANOS : delay, Long.MAX_VALUE);
  }
}
