package io.intarsia.bytes.work;

import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Counts the storage I/O that one task completes, so that an observer can tell slow work from a
 * hang. The task is the thread that calls {@link #attach}, and the threads that it starts.
 * Thread-safe.
 */
public final class Activity {
  private static final ThreadLocal<@Nullable Activity> CURRENT = new InheritableThreadLocal<>();
  private static final AtomicLong OF_PROCESS = new AtomicLong();

  private final AtomicLong own = new AtomicLong();
  private volatile boolean isQueued;

  /** Ends a state of the calling thread. */
  public interface Scope extends AutoCloseable {
    @Override
    void close();
  }

  /** Attributes the calling thread's I/O to this task. */
  public Scope attach() {
    CURRENT.set(this);
    return CURRENT::remove;
  }

  /** Records that the calling thread has completed a read, a write or a deletion. */
  public static void advance() {
    OF_PROCESS.incrementAndGet();
    Activity current = CURRENT.get();
    if (current != null) {
      current.own.incrementAndGet();
    }
  }

  /** Marks a wait for other tasks of this process, whose progress counts as this task's. */
  public static Scope queued() {
    Activity current = CURRENT.get();
    if (current == null) {
      return () -> {};
    }
    current.isQueued = true;
    return () -> current.isQueued = false;
  }

  /** A number that changes whenever the task advances. */
  public long position() {
    return isQueued ? OF_PROCESS.get() : own.get();
  }
}
