package io.intarsia.cluster.node;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.cluster.database.Task;
import io.intarsia.store.error.ClusterException;
import io.intarsia.store.error.RecoveryNeededException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Tracks database outages, during which reads use the mirror. Thread-safe. */
final class Reachability {
  private static final Duration INITIAL_TIMEOUT = Duration.ofSeconds(10);

  private final Duration timeout;
  private final Duration writeTimeout;
  private final BooleanSupplier holdsLock;
  private volatile @Nullable RecoveryNeededException refusal;
  private volatile boolean down;
  private volatile long downSince;

  /** Takes the timeouts for reads and for writes. */
  Reachability(Duration timeout, Duration writeTimeout) {
    this(timeout, writeTimeout, () -> false);
  }

  /** A thread that holds a lock decides on what it reads, so it never gets the mirror's answers. */
  Reachability(Duration timeout, Duration writeTimeout, BooleanSupplier holdsLock) {
    this.holdsLock = holdsLock;
    this.timeout = timeout;
    this.writeTimeout = writeTimeout;
  }

  boolean isDown() {
    return down;
  }

  /** Records that the database responded; returns true if it was down before. */
  boolean markUp() {
    boolean was = down;
    down = false;
    refusal = null;
    return was;
  }

  /** Records that the database answers, but must not be used. */
  void markDown(RecoveryNeededException reason) {
    refusal = reason;
    markDown();
  }

  void markDown() {
    if (!down) {
      downSince = System.nanoTime();
      down = true;
    }
  }

  /** Reads from the database, falling back to the mirror after a short timeout. */
  <T> T read(IoSupplier<T> database, IoSupplier<T> mirror) throws IOException {
    return holdsLock.getAsBoolean()
        ? runWithTimeout(writeTimeout, database)
        : read(timeout, database, mirror);
  }

  /** Runs a task, but gives up like {@link #read} if the database is down. */
  void ifUp(Task task) throws IOException {
    read(
        () -> {
          task.run();
          return true;
        },
        () -> false);
  }

  /** Like {@link #read}, for startup, when no client is waiting yet. */
  <T> T readFirst(IoSupplier<T> database, IoSupplier<T> mirror) throws IOException {
    return read(INITIAL_TIMEOUT, database, mirror);
  }

  private <T> T read(Duration timeout, IoSupplier<T> database, IoSupplier<T> mirror)
      throws IOException {
    if (!down) {
      try {
        return runWithTimeout(timeout, database);
      } catch (ClusterException e) {
        DebugLog.ignored("the cluster is unreachable", e);
        markDown();
      }
    }
    return mirror.get();
  }

  private static <T> T runWithTimeout(Duration timeout, IoSupplier<T> database) throws IOException {
    FutureTask<T> task = new FutureTask<>(database::get);
    Thread.ofVirtual().name("database-read").start(task);
    try {
      return task.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      throw new ClusterException("the database is not responding", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while querying the database", e);
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case IOException failure -> throw failure;
        case RuntimeException failure -> throw failure;
        case Error failure -> throw failure;
        case null, default -> throw new IllegalStateException(e);
      }
    }
  }

  /** Waits out a failover, but fails at once during a long outage. */
  <T> T write(IoSupplier<T> database) throws IOException {
    RecoveryNeededException reason = refusal;
    if (reason != null) {
      throw new ClusterException(String.valueOf(reason.getMessage()), reason);
    }
    if (down && System.nanoTime() - downSince > writeTimeout.toNanos()) {
      throw unwritable(null);
    }
    try {
      return database.get();
    } catch (ClusterException e) {
      throw down ? unwritable(e) : e;
    }
  }

  private static ClusterException unwritable(@Nullable ClusterException cause) {
    return new ClusterException(
        "the cluster database is not responding, so nothing can be stored now; running VMs can read, but their flushes wait",
        cause);
  }
}
