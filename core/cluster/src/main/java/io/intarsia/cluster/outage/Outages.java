package io.intarsia.cluster.outage;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Retries operations during an outage, and tells the user what they wait for. Thread-safe. */
public final class Outages {
  private static final Duration QUIET = Duration.ofSeconds(10);
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  private final Duration timeout;
  private final long quietNanos;
  private final @Nullable Consumer<String> warnings;
  private final Set<Waiting> underWay = ConcurrentHashMap.newKeySet();

  /** The outages that were reported, with their start times. */
  private final Map<String, Long> told = new ConcurrentHashMap<>();

  private boolean watching;

  /** Operations give up after {@code timeout}, and warn after 10 seconds. */
  public Outages(Duration timeout, @Nullable Consumer<String> warnings) {
    this(timeout, QUIET, warnings);
  }

  /** Warns after {@code quiet} instead. */
  Outages(Duration timeout, Duration quiet, @Nullable Consumer<String> warnings) {
    this.timeout = timeout;
    this.quietNanos = quiet.toNanos();
    this.warnings = warnings;
  }

  public Duration timeout() {
    return timeout;
  }

  /** Begins an operation on a part, such as "the database", that may normally take {@code work}. */
  public Waiting begin(String part, Duration work) {
    Waiting waiting = new Waiting(part, System.nanoTime() + work.toNanos());
    if (warnings != null) {
      underWay.add(waiting);
      watch();
    }
    return waiting;
  }

  private synchronized void watch() {
    if (!watching) {
      watching = true;
      Thread.ofPlatform().daemon().name("outages").start(this::look);
    }
  }

  private void look() {
    while (true) {
      LockSupport.parkNanos(quietNanos / 4);
      long now = System.nanoTime();
      for (Waiting waiting : underWay) {
        if (now - waiting.due > quietNanos && told.putIfAbsent(waiting.part, waiting.due) == null) {
          tell(waiting.part + " is not responding; waiting up to " + timeout.toSeconds() + " s");
        }
      }
    }
  }

  private void tell(String message) {
    if (warnings != null) {
      warnings.accept(message);
    }
  }

  /** One operation, until it is closed. Of one thread. */
  public final class Waiting implements AutoCloseable {
    private final String part;
    private final long due;

    private Waiting(String part, long due) {
      this.part = part;
      this.due = due;
    }

    /** Backs off after a transient failure; returns false once the timeout has expired. */
    public boolean again() {
      if (System.nanoTime() - due > timeout.toNanos() || Thread.currentThread().isInterrupted()) {
        return false;
      }
      LockSupport.parkNanos(PAUSE_NANOS);
      return true;
    }

    /** Notes that the operation was done. */
    public void answered() {
      Long since = told.isEmpty() ? null : told.remove(part);
      if (since != null) {
        long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - since);
        tell(part + " is responding again after " + seconds + " s");
      }
    }

    @Override
    public void close() {
      underWay.remove(this);
    }
  }
}
