package io.intarsia.cli.command;

import io.intarsia.bytes.IoSupplier;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.cli.terminal.Signals;
import io.intarsia.command.ExitStatus;
import io.intarsia.command.Intarsia;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.LocalServices;
import io.intarsia.live.KeyUsers;
import io.intarsia.store.error.KeyException;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stops a long-running command, as SIGTERM would, once a rotation has left it without a valid key.
 * It would otherwise fail request by request, and keep its live images from a process that has one.
 */
public final class KeyWatch {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  /** Outlasts a brief failure of the key command, or a key file that is being replaced. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final LocalServices library;
  private final Consumer<String> notes;
  private final Thread command = Thread.currentThread();
  private final CountDownLatch ended = new CountDownLatch(1);
  private @Nullable KeyException reason;
  private int announcedKey;
  private Closeable announcement = () -> {};

  private KeyWatch(LocalServices library, Consumer<String> notes) {
    this.library = library;
    this.notes = notes;
  }

  /**
   * Runs the part of a command that a signal may end. Final flushes belong after it, where nothing
   * interrupts them.
   *
   * @throws KeyException if it was stopped
   */
  public static int during(
      Intarsia program,
      LibraryServices library,
      Consumer<String> notes,
      IoSupplier<Integer> serving)
      throws IOException {
    if (!program.stores().opensStoreItself()) {
      return serving.get(); // a server holds the key
    }
    KeyWatch watch = new KeyWatch(LocalServices.of(library), notes);
    watch.announceFirst();
    Thread.ofPlatform().daemon().name("key-watch").start(() -> Waits.untilInterrupted(watch::run));
    try {
      return serving.get();
    } finally {
      watch.end(); // its exception replaces whatever the interrupt has caused
    }
  }

  /** The same for {@link Signals#await}. */
  public static int await(Intarsia program, LibraryServices library, Signals.Waiting waiting)
      throws IOException {
    return during(
        program,
        library,
        program::note,
        () -> {
          Signals.await(waiting);
          return ExitStatus.DONE;
        });
  }

  private void run() throws InterruptedException {
    boolean isValid = true;
    long deadlineNanos = 0;
    while (!ended.await(INTERVAL.toMillis(), TimeUnit.MILLISECONDS)) {
      try {
        announce(library.checkKey());
        if (!isValid) {
          notes.accept("obtained a valid key; continuing");
        }
        isValid = true;
      } catch (KeyException e) {
        if (isValid) {
          isValid = false;
          deadlineNanos = System.nanoTime() + PATIENCE.toNanos();
          notes.accept(
              "%s; stopping in %d s unless there is one by then"
                  .formatted(e.getMessage(), PATIENCE.toSeconds()));
        } else if (System.nanoTime() - deadlineNanos >= 0) {
          stop(e);
          return;
        }
      } catch (IOException | RuntimeException e) {
        DebugLog.ignored("cannot check the key", e); // an outage says nothing about it
      }
    }
  }

  private void announceFirst() {
    try {
      announce(library.checkKey());
    } catch (IOException e) {
      DebugLog.ignored("cannot check the key", e); // the watch tries again
    }
  }

  /** Keeps {@code key remove} from rotating, which would stop this process. */
  private synchronized void announce(int key) {
    if (key == announcedKey || (key != 0 && ended.getCount() == 0)) {
      return;
    }
    announcedKey = key;
    try (Closeable _ = announcement) {
      announcement = () -> {};
      if (key != 0) {
        announcement = new KeyUsers(library).announce(key);
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot announce the key", e); // the store may be read-only
    }
  }

  private synchronized void stop(KeyException cause) {
    if (ended.getCount() > 0) {
      reason = cause;
      Signals.deliver(command);
    }
  }

  private synchronized void end() throws KeyException {
    ended.countDown();
    if (reason != null) {
      Thread.interrupted(); // a pending interrupt would abort the final flush
    }
    announce(0);
    if (reason != null) {
      throw new KeyException(
          "stopped, because "
              + reason.getMessage()
              + "; start again with a valid key. Live images keep their flushed writes",
          reason);
    }
  }
}
