package io.intarsia.remote.client;

import io.intarsia.bytes.BulkInputStream;
import io.intarsia.bytes.BulkOutputStream;
import io.intarsia.bytes.debug.DebugLog;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Aborts a connection on which a read or write has been blocked for too long. Socket timeouts cover
 * neither writes nor Unix sockets. Time in which the client is not waiting does not count.
 */
final class Watchdog implements AutoCloseable {
  /** Checks are counted, so that time in which this process is suspended does not count. */
  private static final int CHECKS_PER_TIMEOUT = 20;

  /** A large write is split, so that a slow link shows its progress. */
  private static final int MAX_WRITE_BYTES = 1 << 17;

  private final Closeable abort;
  private final LongSupplier peerActivity;
  private final AtomicInteger blocked = new AtomicInteger();
  private final AtomicLong completed = new AtomicLong();
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile Limit limit;
  private volatile @Nullable IOException timeoutError;

  /**
   * @param error creates the error for the blocked operation
   */
  record Limit(Duration timeout, Supplier<IOException> error) {}

  @FunctionalInterface
  interface Blocking {
    int run() throws IOException;
  }

  /**
   * @param abort must not block, and must make blocked operations return
   * @param peerActivity changes when the peer makes progress that unblocks nothing yet
   */
  Watchdog(Closeable abort, LongSupplier peerActivity, Limit limit) {
    this.abort = abort;
    this.peerActivity = peerActivity;
    this.limit = limit;
    Thread.ofPlatform().daemon().name("watchdog").start(this::watch);
  }

  void setLimit(Limit newLimit) {
    limit = newLimit;
  }

  private void watch() {
    try {
      long seen = -1;
      int silentChecks = 0;
      while (!closed.await(limit.timeout.toNanos() / CHECKS_PER_TIMEOUT, TimeUnit.NANOSECONDS)) {
        long position = position();
        silentChecks = blocked.get() > 0 && position == seen ? silentChecks + 1 : 0;
        seen = position;
        if (silentChecks == CHECKS_PER_TIMEOUT) {
          expire();
        }
      }
    } catch (IOException | InterruptedException e) {
      // The connection is unusable either way.
    }
  }

  private long position() {
    return completed.get() + peerActivity.getAsLong();
  }

  private void expire() throws IOException {
    IOException error = limit.error.get();
    DebugLog.event("a call timed out: {}", error);
    timeoutError = error;
    close();
    abort.close();
  }

  /** Runs an operation on the connection. */
  int await(Blocking operation) throws IOException {
    blocked.incrementAndGet();
    try {
      int result = operation.run();
      if (result < 0) {
        throwIfTimedOut();
      }
      return result;
    } catch (IOException e) {
      throwIfTimedOut();
      throw e;
    } finally {
      completed.incrementAndGet();
      blocked.decrementAndGet();
    }
  }

  private void throwIfTimedOut() throws IOException {
    IOException timeout = timeoutError;
    if (timeout != null) {
      throw timeout;
    }
  }

  InputStream watched(InputStream in) {
    return new BulkInputStream() {
      @Override
      public int read(byte[] target, int offset, int length) throws IOException {
        return await(() -> in.read(target, offset, length));
      }
    };
  }

  /** Takes an unbuffered stream. */
  OutputStream watched(OutputStream out) {
    return new BulkOutputStream() {
      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
          int from = offset + done;
          int part = Math.min(length - done, MAX_WRITE_BYTES);
          done +=
              await(() -> {
                out.write(bytes, from, part);
                return part;
              });
        }
      }
    };
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
