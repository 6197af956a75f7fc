package io.intarsia.directory.storing;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.directory.files.FileBytes;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.files.OpenFiles.Waiting;
import io.intarsia.directory.files.Sealed;
import io.intarsia.directory.names.Contents;
import io.intarsia.directory.names.MissingContentException;
import io.intarsia.directory.names.Names;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Moves written data into the library, in the background or on request. */
public final class BackgroundStorer implements Closeable {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /** The delay before a retry, since failures such as a full disk tend to persist. */
  private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

  private static final long QUIET_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** How long storing yields the CPU to programs that write file after file. */
  private static final long BUSY_NANOS = TimeUnit.SECONDS.toNanos(30);

  /** gc runs once this much stored data has been deleted or replaced. */
  private static final long MAX_UNUSED_BYTES = 1L << 30;

  private static final long MIN_GC_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(10);
  private static final long GRACE_MILLIS = TimeUnit.SECONDS.toMillis(10);

  private final Names names;
  private final Contents contents;
  private final OpenFiles files;
  private final StoredVersions versions;
  private final Limits limits;
  private final Consumer<String> notes;
  private final List<Thread> threads;

  /** One check-in at a time: it uses all processors. */
  private final ReentrantLock storing = new ReentrantLock();

  private final CountDownLatch closing = new CountDownLatch(1);
  private volatile boolean closed;
  private long unusedBytes;
  private long lastGc = System.nanoTime();

  /** The longest time, and the most bytes, that a continuously written file stays unstored. */
  public record Limits(Duration longest, long bytes) {}

  /** Background errors go to {@code notes}. */
  public BackgroundStorer(
      Names names,
      Contents contents,
      OpenFiles files,
      StoredVersions versions,
      Limits limits,
      Consumer<String> notes) {
    this.names = names;
    this.contents = contents;
    this.files = files;
    this.versions = versions;
    this.limits = limits;
    this.notes = notes;
    this.threads = List.of(thread("store-files", this::storeDue), thread("tidy", this::cleanUp));
  }

  private Thread thread(String name, IoAction work) {
    return Thread.ofPlatform().name(name).daemon().unstarted(() -> repeat(work));
  }

  /** Removes the versions left by a crashed process, and starts the background threads. */
  public void start() throws IOException {
    Set<Integer> known = new HashSet<>();
    for (StoredContent content : contents.all()) {
      known.add(content.version());
    }
    versions.removeAllBut(known);
    threads.forEach(Thread::start);
  }

  private void repeat(IoAction work) {
    while (!closed) {
      try {
        pause(POLL_INTERVAL);
        work.run();
      } catch (StoppedException e) {
        return;
      } catch (IOException | RuntimeException | Error e) {
        DebugLog.failed("storing the live directory", e);
        if (!closed) {
          notes.accept(
              "some written data has not been stored yet: "
                  + Objects.requireNonNullElse(e.getMessage(), e));
          pause(RETRY_DELAY);
        }
      }
    }
  }

  private void pause(Duration time) {
    try {
      closing.await(time.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      closed = true;
    }
  }

  /** Stores the files that are due. One failure does not delay the others. */
  private void storeDue() throws IOException {
    List<IOException> failures = new ArrayList<>();
    for (Node node : contents.large()) {
      if (node.isFile() && isDue(node)) {
        attempt(() -> store(node.id()), failures);
      }
    }
    for (StoredContent waiting : contents.waiting()) {
      storing.lock();
      try {
        attempt(() -> store(waiting), failures);
      } finally {
        storing.unlock();
      }
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }

  /** Flushes cached attributes, and frees the space of unreferenced data. */
  private void cleanUp() throws IOException {
    List<IOException> failures = new ArrayList<>();
    attempt(files::closeUnused, failures);
    attempt(files::flushAttributes, failures);
    attempt(() -> files.deleteUnused(this::remove), failures);
    if (unusedBytes > MAX_UNUSED_BYTES && System.nanoTime() - lastGc > MIN_GC_INTERVAL_NANOS) {
      lastGc = System.nanoTime();
      unusedBytes = 0;
      versions.collect(new Stoppable());
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }

  private void remove(StoredContent unused) throws IOException {
    versions.remove(unused);
    unusedBytes += unused.version() == 0 ? 0 : unused.dataBytes();
  }

  /** Ignores errors caused by a file being removed or truncated while it is stored. */
  private static void attempt(IoAction work, List<IOException> failures) {
    try {
      work.run();
    } catch (MissingContentException e) {
      return;
    } catch (IOException e) {
      if (!(e instanceof ErrnoException refusal) || refusal.error() != ErrnoException.ENOENT) {
        failures.add(e);
      }
    }
  }

  private boolean isDue(Node node) {
    Waiting waiting = files.waiting(node.id());
    if (waiting == null) {
      return true;
    }
    long now = System.nanoTime();
    boolean isQuiet = now - files.lastChange() > QUIET_NANOS || now - waiting.first() > BUSY_NANOS;
    return (isQuiet && now - waiting.last() > QUIET_NANOS)
        || now - waiting.first() > limits.longest().toNanos()
        || (now - waiting.first() > QUIET_NANOS && node.size() > limits.bytes());
  }

  /** Stores a snapshot of a file and returns its content; null for an empty file. */
  public @Nullable StoredContent store(long node) throws IOException {
    FileBytes file = files.open(node); // before the lock: the file may have gone
    storing.lock();
    try {
      files.storing(node);
      long content = file.snapshots().freeze();
      if (content == 0) {
        return null;
      }
      StoredContent base = store(contents.content(content));
      if (!file.snapshots().isStored()) {
        Sealed sealed = file.snapshots().seal();
        if (sealed == null || sealed.base() != content) {
          return null;
        }
        base = store(file, sealed, base);
        if (base == null) {
          return null;
        }
      }
      file.snapshots().isStored(); // drops the overlay if it is now empty
      return base;
    } finally {
      storing.unlock();
      files.close(file);
    }
  }

  /** Stores what was written on a content; null if the file was emptied meanwhile. */
  private @Nullable StoredContent store(FileBytes file, Sealed sealed, StoredContent base)
      throws IOException {
    StoredContent newContent;
    try {
      newContent = versions.store(names.newId(), sealed, base, new Stoppable());
    } catch (IOException e) {
      if (!file.snapshots().isBackedBy(sealed.base())) {
        return null;
      }
      throw e;
    }
    boolean isAdopted = false;
    try {
      isAdopted = file.snapshots().rebase(sealed, newContent);
    } finally {
      releaseUnless(isAdopted, file, newContent);
    }
    return isAdopted ? newContent : null;
  }

  /** A failed rebase may still have left the file backed by the content. */
  private void releaseUnless(boolean isAdopted, FileBytes file, StoredContent newContent) {
    if (!isAdopted && !file.snapshots().isBackedBy(newContent.id())) {
      files.unused(newContent);
    }
  }

  /** Stores a content, unless it is already stored. */
  private StoredContent store(StoredContent content) throws IOException {
    if (content.version() != 0) {
      return content;
    }
    try (ByteSource bytes = files.read(content)) {
      StoredContent stored = versions.store(content.id(), bytes, new Stoppable());
      files.stored(stored, content.written());
      return stored;
    }
  }

  /** Makes an empty file a clone of a version. */
  public void clone(long node, ImageReference version) throws IOException {
    FileBytes file = files.open(node);
    try {
      StoredContent kept = versions.keep(names.newId(), version, new Stoppable());
      boolean isAdopted = false;
      try {
        isAdopted = file.clones().begin(kept);
      } finally {
        releaseUnless(isAdopted, file, kept);
      }
      if (!isAdopted) {
        throw new ErrnoException(ErrnoException.EEXIST);
      }
    } finally {
      files.close(file);
    }
  }

  /** Ends check-ins when the directory is unmounted. */
  private final class Stoppable implements Progress {
    @Override
    public void begin(String what, long totalBytes) {}

    @Override
    public void advance(long bytes) {
      if (closed) {
        throw new StoppedException();
      }
    }

    @Override
    public void end() {}
  }

  private static final class StoppedException extends RuntimeException {}

  /** Aborts running work, which resumes at the next mount. */
  @Override
  public void close() {
    closed = true;
    closing.countDown();
    try {
      for (Thread thread : threads) {
        thread.join(GRACE_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
