package io.intarsia.library.checkin.assemble;

import io.intarsia.library.workspace.Threads;
import java.io.IOException;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A digest whose updates run on an executor, in order. One task runs all waiting updates, so that
 * they do not each queue behind the executor's other work. Updates must come from one thread.
 */
final class BackgroundDigest {
  private final Executor threads;
  private final ArrayDeque<Runnable> waiting = new ArrayDeque<>();
  private final AtomicLong backlogBytes = new AtomicLong();
  private Future<MessageDigest> state;
  private boolean isRunning;

  @FunctionalInterface
  interface Update {
    void apply(MessageDigest digest) throws IOException;
  }

  BackgroundDigest(MessageDigest start, Executor threads) {
    this.threads = threads;
    this.state = CompletableFuture.completedFuture(start);
  }

  /** The digest after all updates so far. It fails if any of them failed. */
  Future<MessageDigest> state() {
    return state;
  }

  /** The bytes of the updates that have not finished. */
  long backlogBytes() {
    return backlogBytes.get();
  }

  void add(long bytes, Update update) {
    backlogBytes.addAndGet(bytes);
    Future<MessageDigest> before = state;
    FutureTask<MessageDigest> after =
        new FutureTask<>(() -> {
          MessageDigest digest = Threads.await(before); // already done, but it may have failed
          update.apply(digest);
          backlogBytes.addAndGet(-bytes);
          return digest;
        });
    state = after;
    if (enqueue(after)) {
      threads.execute(this::runWaiting);
    }
  }

  /** Returns whether a task must be started. */
  private synchronized boolean enqueue(Runnable update) {
    waiting.add(update);
    boolean wasIdle = !isRunning;
    isRunning = true;
    return wasIdle;
  }

  private void runWaiting() {
    for (Runnable update = next(); update != null; update = next()) {
      update.run();
    }
  }

  private synchronized @Nullable Runnable next() {
    isRunning = !waiting.isEmpty();
    return waiting.poll();
  }
}
