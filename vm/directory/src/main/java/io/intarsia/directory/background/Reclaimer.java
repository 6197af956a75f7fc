package io.intarsia.directory.background;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.directory.checkpoint.Checkpoints;
import io.intarsia.directory.files.DirectoryLock;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.names.DirectoryRow;
import io.intarsia.directory.names.UnusedData;
import io.intarsia.directory.storing.Cancellation;
import io.intarsia.directory.storing.SpaceGuard;
import io.intarsia.library.LocalServices;
import io.intarsia.library.maintenance.GcResult;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;

/** Frees the space of deleted and replaced data. Thread-safe. */
public final class Reclaimer {
  /** gc runs once this much stored data has been deleted or replaced. */
  private static final long MAX_GARBAGE_BYTES = 1L << 30;

  private static final long MIN_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(10);
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** Packs that gc has freed remain until the sessions of open disks have been renewed. */
  private static final int DELETION_POLLS = 100;

  private static final Duration DELETION_POLL = Duration.ofMillis(100);

  private final Checkpoints checkpoints;
  private final OpenFiles files;
  private final LocalServices library;
  private final Consumer<String> notes;
  private final ReentrantLock collecting = new ReentrantLock();
  private volatile long lastGcNanos;
  private long lastFullGcNanos;
  private long lastFailureNanos;

  public Reclaimer(Checkpoints checkpoints, Consumer<String> notes) {
    this.checkpoints = checkpoints;
    this.files = checkpoints.files();
    this.library = checkpoints.contents().library();
    this.notes = notes;
    this.lastGcNanos = now();
    this.lastFullGcNanos = now() - MIN_INTERVAL_NANOS;
    this.lastFailureNanos = now() - RETRY_NANOS;
  }

  private long now() {
    return files.pending().now();
  }

  private long garbageBytes() throws IOException {
    return new DirectoryRow(files.names()).garbageBytes()
        + new UnusedData(files.names()).versionBytes();
  }

  /** Does nothing while a program that copies the store has a {@code flock} on it. */
  void collectIfDue() throws IOException {
    long garbage = garbageBytes();
    if (garbage <= files.host().freeBytes()
        && (garbage <= MAX_GARBAGE_BYTES || now() - lastGcNanos <= MIN_INTERVAL_NANOS)) {
      return;
    }
    collecting.lock();
    try (DirectoryLock lock = DirectoryLock.tryLock(library.directory())) {
      if (lock != null && garbageBytes() > 0) {
        try {
          release();
        } finally {
          collect();
        }
      }
    } finally {
      collecting.unlock();
    }
  }

  /** Removes the versions that no file needs, which takes a checkpoint. */
  public void release() throws IOException {
    if (new UnusedData(files.names()).versionBytes() > 0) {
      checkpoints.take();
    }
  }

  private GcResult collect() throws IOException {
    DirectoryRow row = new DirectoryRow(files.names());
    long counted = row.garbageBytes();
    lastGcNanos = now();
    GcResult result = library.serviceImages().gc(checkpoints.cancellation());
    row.addGarbage(-counted);
    return result;
  }

  /** Frees what it can, for a write that would be refused. The caller must hold no lock. */
  public void makeRoom(long bytes) {
    collecting.lock();
    try {
      if (now() - lastFailureNanos >= RETRY_NANOS) {
        free(bytes);
      }
    } catch (IOException | Cancellation.CancelledException e) {
      lastFailureNanos = now();
      notes.accept("the disk is full, and deleted data cannot be freed: " + e.getMessage());
    } finally {
      collecting.unlock();
    }
  }

  private void free(long bytes) throws IOException {
    if (isShort(bytes)) {
      checkpoints.storer().exclude().close(); // a check-in frees its host file, or gives up
      files.closeUnused();
      try (Closeable _ = checkpoints.unusedFiles().hold()) {
        checkpoints.unusedFiles().delete();
      }
    }
    if (library.serviceImages().isShared()) {
      return; // the stored data is in the bucket
    }
    if (isShort(bytes) && !new UnusedData(files.names()).versions().isEmpty()) {
      new DirectoryRow(files.names()).setGaps(true); // the write may be replacing that data
    }
    if (isShort(bytes) && garbageBytes() > 0) {
      try {
        release();
      } catch (SpaceGuard.NoRoomException e) {
        DebugLog.ignored("no room for a checkpoint", e);
      }
      awaitDeletion(collect(), bytes);
    }
    if (isShort(bytes) && checkpoints.removeUnusedNow()) {
      awaitDeletion(collect(), bytes);
    }
    if (isShort(bytes) && now() - lastFullGcNanos >= MIN_INTERVAL_NANOS) {
      lastFullGcNanos = now();
      awaitDeletion(library.gc(false, checkpoints.cancellation()), bytes);
    }
  }

  private boolean isShort(long bytes) throws IOException {
    return files.host().freeBytes() < bytes;
  }

  private void awaitDeletion(GcResult result, long bytes) throws IOException {
    for (int i = 0; result.waitingBytes() > 0 && i < DELETION_POLLS && isShort(bytes); i++) {
      Waits.await("free space", () -> Thread.sleep(DELETION_POLL));
    }
  }
}
