package io.intarsia.directory.storing;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.directory.files.FileBytes;
import io.intarsia.directory.files.FileSnapshots;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.files.Sealed;
import io.intarsia.directory.names.MissingContentException;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.NodeContents;
import io.intarsia.directory.names.NodeQueries;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.directory.names.UnusedData;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.library.checkin.ChangedDisk;
import io.intarsia.library.checkin.CheckInResult;
import io.intarsia.library.reference.ImageReference;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** Moves the data of files into the library. Thread-safe. */
public final class FileStorer {
  private final OpenFiles files;
  private final StoredVersions versions;
  private final Cancellation cancellation;

  /** One check-in at a time: it uses all processors. */
  private final ReentrantLock storing = new ReentrantLock(true);

  public FileStorer(OpenFiles files, StoredVersions versions, Cancellation cancellation) {
    this.files = files;
    this.versions = versions;
    this.cancellation = cancellation;
  }

  /** Keeps other threads from adding versions, until this thread closes the result. */
  public Closeable exclude() {
    storing.lock();
    return storing::unlock;
  }

  /** Like {@link #exclude}, but returns null if a check-in is still running after the timeout. */
  public @Nullable Closeable tryExclude(Duration timeout) throws IOException {
    try {
      return storing.tryLock(timeout.toNanos(), TimeUnit.NANOSECONDS) ? storing::unlock : null;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /** Whether a failure only means that the file was deleted or emptied while it was stored. */
  public static boolean isGone(IOException failure) {
    return failure instanceof MissingContentException
        || (failure instanceof ErrnoException refusal && refusal.error() == ErrnoException.ENOENT);
  }

  /** Turns a host file into a content, which {@link #storeContent} can store. */
  public void freeze(long node) throws IOException {
    FileBytes file = files.open(node);
    try {
      file.snapshots().freeze();
    } finally {
      files.close(file);
    }
  }

  /** Stores a snapshot of a file and returns its content; null for an empty file. */
  public @Nullable StoredContent store(long node) throws IOException {
    FileBytes file = files.open(node); // before the lock: the file may have gone
    try (Closeable _ = exclude()) {
      long content = file.snapshots().freeze();
      if (content == 0) {
        return null;
      }
      StoredContent base = storeContent(content);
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
      files.close(file);
    }
  }

  /**
   * Stores an earlier state of a file. The caller has {@linkplain #exclude excluded} others since.
   */
  public void store(FileBytes file, FileSnapshots.Cut cut) throws IOException {
    if (cut.content() != 0) {
      StoredContent base = storeContent(cut.content());
      if (cut.sealed() != null) {
        store(file, cut.sealed(), base);
      }
      file.snapshots().isStored(); // drops the overlay if it is now empty
    }
  }

  /** Stores what was written on a content; null if the file was emptied meanwhile. */
  private @Nullable StoredContent store(FileBytes file, Sealed sealed, StoredContent base)
      throws IOException {
    StoredContent newContent;
    try {
      newContent = add(files.names().newId(), file.node(), versions.changes(sealed, base), null);
    } catch (IOException e) {
      if (!file.snapshots().isBackedBy(sealed.base())) {
        return null;
      }
      throw e;
    }
    return file.snapshots().rebase(sealed, newContent) ? newContent : null;
  }

  /** Stores a content, unless it is already stored. */
  public StoredContent storeContent(long id) throws IOException {
    try (Closeable _ = exclude()) {
      StoredContent content = files.contents().content(id);
      if (content.version() != 0) {
        return content;
      }
      List<Node> users = new NodeQueries(files.names()).backedBy(id);
      if (users.isEmpty()) {
        throw new ErrnoException(ErrnoException.ENOENT);
      }
      try (ByteSource bytes = files.read(content)) {
        StoredContent stored = add(id, users.getFirst().id(), StoredVersions.whole(bytes), null);
        files.stored(stored, content.written());
        return stored;
      }
    }
  }

  /** Stores the host file of a node that has been deleted; null if it is empty. */
  public @Nullable StoredContent storeDeleted(long node, long hostFile) throws IOException {
    try (Closeable _ = exclude();
        ByteSource bytes = FileSource.open(files.host().path(hostFile))) {
      return bytes.size() == 0 ? null : add(0, node, StoredVersions.whole(bytes), null);
    }
  }

  /** Makes an empty file a clone of a version, without reading its disk. */
  public void clone(long node, ImageReference version) throws IOException {
    String manifest = StoredVersions.manifest(versions.library().version(version).version());
    try (ByteSource disk = versions.library().openDisk(manifest, 0)) {
      fill(node, new ChangedDisk(disk, manifest, 0, new Unchanged(disk.size())), version);
    }
  }

  /** Stores a disk as the content of an empty file. */
  public void fill(long node, ByteSource disk) throws IOException {
    fill(node, StoredVersions.whole(disk), null);
  }

  private void fill(long node, ChangedDisk disk, @Nullable ImageReference origin)
      throws IOException {
    FileBytes file = files.open(node);
    try (Closeable _ = exclude()) {
      if (!file.clones().begin(add(files.names().newId(), node, disk, origin))) {
        throw new ErrnoException(ErrnoException.EEXIST);
      }
    } finally {
      files.close(file);
    }
  }

  /**
   * Stores the pending writes of a file that is about to be copied, so that the copy can share its
   * data. Does nothing if others have the file open, or if that would mean waiting.
   */
  public void prepareCopy(FileBytes file) throws IOException {
    if (file.size() < NodeContents.MIN_STORED_BYTES
        || !file.snapshots().hasOverlay()
        || files.users(file.node()) > 1) {
      return;
    }
    try (Closeable lock = tryExclude(Duration.ZERO)) {
      if (lock != null) {
        store(file.node());
      }
    } catch (IOException e) {
      DebugLog.ignored("the kernel copies a file that cannot be stored", e);
    }
  }

  /** Adds a version, which counts as unused until a file adopts it. */
  private StoredContent add(long id, long node, ChangedDisk disk, @Nullable ImageReference origin)
      throws IOException {
    new UnusedData(files.names()).expectVersion(versions.nextNumber());
    CheckInResult result =
        SpaceGuard.run(files, cancellation, guard -> versions.store(disk, node, origin, guard));
    return new StoredContent(
        id, 0, result.version(), result.id(), disk.disk().size(), result.dataBytes());
  }
}
