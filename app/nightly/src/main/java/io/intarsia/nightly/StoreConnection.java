package io.intarsia.nightly;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.command.terminal.Durations;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.workspace.Threads;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * The job's own access to the store. Calls run in another thread, so that a hung file system cannot
 * keep the job from ending and sending its notifications. Thread-safe.
 */
public final class StoreConnection implements AutoCloseable {
  @FunctionalInterface
  public interface Call<T> {
    T run(LibraryServices library) throws IOException;
  }

  private final NightlyHost host;
  private final String store;
  private final Duration timeout;
  private final ExecutorService thread = Threads.start("store", 1);
  private volatile @Nullable LibraryServices library;
  private volatile @Nullable Future<?> overdue;
  private volatile @Nullable IOException unavailable;

  public StoreConnection(NightlyHost host, String store, Duration timeout) {
    this.host = host;
    this.store = store;
    this.timeout = timeout;
  }

  /** Opens the store at the first call. If that fails, so do all later calls. */
  public <T> T call(Call<T> call) throws IOException {
    return bounded(() -> call.run(opened()));
  }

  private LibraryServices opened() throws IOException {
    IOException failure = unavailable;
    if (failure != null) {
      throw failure;
    }
    LibraryServices open = library;
    try {
      if (open == null) {
        open = host.openStore();
        library = open;
        open.backups().storeId(); // a server is not contacted before the first request
      }
    } catch (IOException e) {
      unavailable = e;
      throw e;
    }
    if (thread.isShutdown()) {
      throw new LibraryException("the job no longer waits for the store");
    }
    return open;
  }

  /** Runs any work that may block on the store's file system. */
  public <T> T bounded(Callable<T> work) throws IOException {
    Future<?> late = overdue;
    if (late != null && !late.isDone()) {
      throw timedOut();
    }
    Future<T> result = thread.submit(work);
    try {
      return result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      overdue = result;
      throw timedOut();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for the store");
    } catch (ExecutionException e) {
      throw e.getCause() instanceof IOException failure ? failure : new IOException(e.getCause());
    }
  }

  /** Makes all later calls fail, without an attempt to open the store. */
  void giveUp() {
    unavailable = new LibraryException("the store is unavailable");
  }

  /** Whether any call has exceeded the time limit. */
  boolean hasTimedOut() {
    return overdue != null;
  }

  private LibraryException timedOut() {
    return new LibraryException("the store did not respond within " + Durations.brief(timeout));
  }

  @Override
  public void close() {
    try {
      bounded(this::release);
    } catch (IOException e) {
      DebugLog.ignored("cannot close the store", e);
      var _ = thread.submit(this::release); // whenever the store responds again
    }
    thread.shutdown();
  }

  private boolean release() throws IOException {
    LibraryServices open = library;
    library = null;
    if (open != null) {
      open.close();
      if (Files.isDirectory(Path.of(store))) {
        DirectoryOwner.giveAll(Path.of(store));
      }
    }
    return true;
  }
}
