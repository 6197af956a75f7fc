package io.intarsia.remote.download;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.CacheTag;
import io.intarsia.bytes.file.FileTrees;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Keeps OSV feeds for later commands. A copy is used only after the server has confirmed it.
 *
 * @param temporary where files go if the directory is not writable, as for many service accounts
 */
public record DownloadCache(WebClient client, Path directory, Path temporary, Progress progress) {
  private static final Duration MAX_WAIT = Duration.ofHours(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

  /** Reads a download. The file may be deleted afterwards, but is never changed. */
  @FunctionalInterface
  public interface Reader {
    /** Returns whether the file is intact. If not, or on failure, it is not kept. */
    boolean read(Path file) throws IOException;
  }

  /** The file with all records of a feed, which is a directory on the server. */
  public static WebAddress archiveOf(WebAddress feed) {
    return feed.child("all.zip");
  }

  /** Reads the current archive of a feed, once no other process is doing so. */
  public void read(WebAddress feed, Reader reader) throws IOException {
    WebAddress address = archiveOf(feed);
    Path entry = directory.resolve(Checksum.ofText(address.withoutQuery()).substring(0, 32));
    try (FileChannel lock = openLock(entry)) {
      if (lock != null) {
        acquire(lock, address);
        readIn(entry, feed, reader);
        return;
      }
    }
    client.warn(
        "cannot cache "
            + address
            + " in "
            + directory
            + "; set XDG_CACHE_HOME to a writable directory");
    Path scratch = Files.createTempDirectory(temporary, "intarsia-download-");
    try {
      readIn(scratch, feed, reader);
    } finally {
      FileTrees.delete(scratch);
    }
  }

  private void readIn(Path entry, WebAddress feed, Reader reader) throws IOException {
    Download download = new Download(client, archiveOf(feed), entry, progress);
    FeedChanges changes = new FeedChanges(client, feed, entry, download);
    if (!changes.apply(progress)) {
      download.update(changes::forget);
    }
    boolean isIntact = false;
    try {
      isIntact = reader.read(download.file());
    } finally {
      if (!isIntact) {
        changes.forget();
        download.discard();
      }
    }
    if (isIntact) {
      changes.remember();
    }
  }

  /** Returns null if the cache is not writable. */
  private @Nullable FileChannel openLock(Path entry) {
    if (!entry.isAbsolute()) {
      return null; // the home of a user without a passwd entry is "?"
    }
    try {
      Files.createDirectories(
          entry,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      CacheTag.add(directory);
      return FileChannel.open(
          entry.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    } catch (IOException e) {
      DebugLog.ignored("cannot open the download cache", e);
      return null;
    }
  }

  private void acquire(FileChannel lock, WebAddress address) throws IOException {
    if (tryLock(lock)) {
      return;
    }
    long startNanos = System.nanoTime();
    progress.begin("waiting for another command's download", -1);
    try {
      while (!tryLock(lock)) {
        if (System.nanoTime() - startNanos > MAX_WAIT.toNanos()) {
          throw new LibraryException(
              "another command is still downloading " + address + "; try again later");
        }
        Waits.await("another download", () -> Thread.sleep(POLL_INTERVAL));
      }
    } finally {
      progress.end();
    }
  }

  private static boolean tryLock(FileChannel lock) throws IOException {
    try {
      return lock.tryLock() != null;
    } catch (OverlappingFileLockException _) {
      return false; // another thread has it
    }
  }
}
