package io.intarsia.live;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The exclusive file lock of a live image. Closing any descriptor of a file releases its lock, so
 * this process's locks are tracked in a table and their files are never reopened.
 */
final class LiveLock implements AutoCloseable {
  private static final Set<Path> HELD = new HashSet<>();
  private static final String LOCK = "lock";
  private static final String OWNER = "owner";
  private static final String COMMITTING = "committing";
  private static final Duration MAX_COMMIT_WAIT = Duration.ofHours(12);
  private static final Duration COMMIT_POLL = Duration.ofMillis(100);
  private static final long MIN_WAIT_MILLIS = 100;
  private static final long MAX_WAIT_MILLIS = 30_000;

  private final Path directory;
  private final FileChannel channel;

  private LiveLock(Path directory, FileChannel channel) {
    this.directory = directory;
    this.channel = channel;
  }

  /**
   * Takes the lock, waiting for an automatic commit, and for a short-term holder that has not
   * {@link #announce}d itself.
   *
   * @throws LiveInUseException if another process has the image open
   */
  static LiveLock take(Path directory, String name) throws IOException {
    long start = System.nanoTime();
    while (true) {
      LiveLock lock = tryTake(directory, name);
      if (lock != null) {
        return lock;
      }
      if (awaitCommit(directory)) {
        start = System.nanoTime();
      }
      long millis = (System.nanoTime() - start) / 1_000_000;
      Owner owner = Owner.read(directory.resolve(OWNER));
      if (owner != null && millis >= MIN_WAIT_MILLIS) {
        throw new LiveInUseException(name, owner, VmMarker.isRunning(directory));
      }
      if (millis >= MAX_WAIT_MILLIS) {
        throw new LibraryException("the live image '" + name + "' is open in another process");
      }
      try {
        Thread.sleep(10);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("interrupted while waiting for " + directory, e);
      }
    }
  }

  /** Waits while another process has the lock only for an automatic commit; false if none has. */
  static boolean awaitCommit(Path directory) throws IOException {
    long deadline = System.nanoTime() + MAX_COMMIT_WAIT.toNanos();
    boolean hasWaited = false;
    while (Files.exists(directory.resolve(COMMITTING)) && isTakenByOther(directory)) {
      if (System.nanoTime() - deadline > 0) {
        throw new LibraryException("an automatic commit has not finished; see the node's log");
      }
      Waits.await("an automatic commit", () -> Thread.sleep(COMMIT_POLL));
      hasWaited = true;
    }
    return hasWaited;
  }

  private static @Nullable LiveLock tryTake(Path directory, String name) throws IOException {
    synchronized (HELD) {
      if (HELD.contains(directory)) {
        throw new LibraryException("the live image '" + name + "' is already open in this process");
      }
      FileChannel channel;
      try {
        channel =
            FileChannel.open(
                directory.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      } catch (NoSuchFileException e) {
        throw new LibraryException(
            "the live image '"
                + name
                + "' has lost its uncommitted changes: "
                + directory
                + " does not exist; run 'intarsia discard "
                + name
                + "' to remove the live image",
            e);
      }
      try {
        DirectoryOwner.give(directory.resolve(LOCK));
        if (channel.tryLock() != null) {
          Files.deleteIfExists(directory.resolve(OWNER)); // left by a dead owner
          Files.deleteIfExists(directory.resolve(COMMITTING));
          HELD.add(directory);
          return new LiveLock(directory, channel);
        }
      } catch (IOException e) {
        channel.close();
        throw e;
      }
      channel.close();
      return null;
    }
  }

  /** The process that has the live image open; null if none has announced that. */
  static @Nullable Owner owner(Path directory) throws IOException {
    return isTaken(directory) ? Owner.read(directory.resolve(OWNER)) : null;
  }

  /** Whether this process or another one has the lock. */
  static boolean isTaken(Path directory) throws IOException {
    synchronized (HELD) {
      if (HELD.contains(directory)) {
        return true;
      }
      try (FileChannel channel =
              FileChannel.open(directory.resolve(LOCK), StandardOpenOption.READ);
          FileLock free = channel.tryLock(0, Long.MAX_VALUE, true)) {
        return free == null;
      } catch (NoSuchFileException e) {
        return false;
      }
    }
  }

  static boolean isTakenByOther(Path directory) throws IOException {
    synchronized (HELD) {
      return !HELD.contains(directory) && isTaken(directory);
    }
  }

  /** Publishes the owner and its socket. Best effort, so that opening works on a full disk. */
  void announce(Owner owner) {
    try {
      owner.write(directory.resolve(OWNER));
    } catch (IOException e) {
      DebugLog.ignored("cannot announce the owner of a live image", e);
      // commits by other processes must wait until this one ends
    }
  }

  /** Says whether only automatic commits need the lock. Best effort, like {@link #announce}. */
  void setCommitting(boolean isCommitting) {
    try {
      if (isCommitting) {
        DirectoryOwner.give(Files.write(directory.resolve(COMMITTING), new byte[0]));
      } else {
        Files.deleteIfExists(directory.resolve(COMMITTING));
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot announce an automatic commit", e);
    }
  }

  /** Makes other processes wait for the lock, which is about to be released. */
  void withdraw() throws IOException {
    Files.deleteIfExists(directory.resolve(OWNER));
  }

  @Override
  public void close() throws IOException {
    synchronized (HELD) {
      try {
        withdraw();
        setCommitting(false);
      } finally {
        HELD.remove(directory);
        channel.close();
      }
    }
  }
}
