package io.intarsia.directory.files;

import io.intarsia.directory.names.Node;
import io.intarsia.fuse.node.ErrnoException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Reads and writes the data of an open file. {@link FileSnapshots} prepares it for check-in, and
 * {@link FileClones} shares it with other files. Thread-safe.
 */
public final class FileBytes {
  /** The same limit as ext4. */
  public static final long MAX_BYTES = 1L << 44;

  private final long node;
  private final OpenFiles files;
  private final Written written;
  private final FileStorage storage;

  /** Failed writes may have left data between the end of the file and this offset. */
  private final AtomicLong failedEnd = new AtomicLong();

  FileBytes(Node node, OpenFiles files) throws IOException {
    this.node = node.id();
    this.files = files;
    this.written = new Written(node.size());
    this.storage = new FileStorage(node, files, written);
  }

  public FileSnapshots snapshots() {
    return new FileSnapshots(this, storage, files);
  }

  public FileClones clones() {
    return new FileClones(this, storage, written, files.open());
  }

  FileStorage storage() {
    return storage;
  }

  public long node() {
    return node;
  }

  public long size() {
    return written.size();
  }

  /** The modification time in Unix nanoseconds; 0 if the database has it. */
  public long modified() {
    return written.modified();
  }

  /** Reads until the file ends or the buffer is full, and returns the number of bytes. */
  public int read(long offset, ByteBuffer into) throws IOException {
    OpenBytes open = storage.lockShared();
    try {
      int length = Math.clamp(size() - offset, 0, into.remaining());
      into.limit(into.position() + length);
      open.read(offset, into);
      return length;
    } finally {
      storage.unlockShared();
    }
  }

  public void write(long offset, ByteBuffer from) throws IOException {
    long end = offset + from.remaining();
    if (offset < 0 || end > MAX_BYTES) {
      throw new ErrnoException(ErrnoException.EFBIG);
    }
    files.host().requireRoom(from.remaining()); // the remaining space is reserved for the database
    if (end > size()) {
      discardFailedAppends();
    }
    try {
      change(open -> open.write(offset, from), end, end - offset);
    } catch (IOException e) {
      failedEnd.accumulateAndGet(end, Math::max);
      try {
        discardFailedAppends();
      } catch (IOException again) {
        e.addSuppressed(again);
      }
      throw e;
    }
  }

  /** This must succeed before the file grows, or their data would appear in place of zeros. */
  private void discardFailedAppends() throws IOException {
    long end = failedEnd.get();
    if (end <= size()) {
      return;
    }
    OpenBytes open = storage.lock();
    try {
      open.truncate(end, size());
      failedEnd.compareAndSet(end, 0);
    } finally {
      storage.unlock();
    }
  }

  /** A change of the bytes; false if they must be made writable first. */
  @FunctionalInterface
  private interface Change {
    boolean of(OpenBytes bytes) throws IOException;
  }

  /** The file is at least {@code end} bytes long after the change. */
  private void change(Change change, long end, long newBytes) throws IOException {
    while (!tryChange(change, end, newBytes)) {
      storage.makeWritable();
    }
  }

  private boolean tryChange(Change change, long end, long newBytes) throws IOException {
    OpenBytes open = storage.lockShared();
    try {
      if (!change.of(open)) {
        return false;
      }
      if (written.upTo(end)) {
        open.grown(written::size);
      }
      files.pending().add(node, newBytes);
      return true;
    } finally {
      storage.unlockShared();
    }
  }

  /** Truncates the file, or extends it with zeros. */
  public void truncate(long size) throws IOException {
    if (size < 0 || size > MAX_BYTES) {
      throw new ErrnoException(ErrnoException.EFBIG);
    }
    if (size > size()) {
      discardFailedAppends();
    }
    OpenBytes open = storage.lock();
    try {
      if (size == 0 && !(storage.state() instanceof DataState.InHostFile)) {
        storage.move(Node.Bytes.NONE, 0, null);
      } else if (storage.state() instanceof DataState.ReadOnly
          && size < storage.location().contentBytes()) {
        storage.move(new Node.Bytes(0, 0, storage.location().content(), size), size, null);
      } else if (storage.state() instanceof DataState.Reserved) {
        storage.setLocation(Node.Bytes.NONE, size, null); // zeros need no file on the host
      } else {
        open.truncate(size(), size);
      }
      written.truncate(size);
      files.pending().add(node, 0);
      if (!(storage.state() instanceof DataState.InHostFile)) {
        flushAttributes(); // only the length of a host file shows the new size after a crash
      }
    } finally {
      storage.unlock();
    }
  }

  /** Makes a range read as zeros; the file keeps its size. */
  public void zero(long offset, long length) throws IOException {
    long end = Math.min(offset + length, size());
    if (offset < end) {
      change(open -> open.zero(offset, end - offset), 0, 0);
    }
  }

  /** The next offset that is data, or a hole; the size of the file if there is none. */
  public long next(boolean data, long offset) throws IOException {
    OpenBytes open = storage.lockShared();
    try {
      return open.next(data, offset, size());
    } finally {
      storage.unlockShared();
    }
  }

  /** Makes all written data durable. */
  public void sync() throws IOException {
    sync(true);
  }

  /** As {@code fdatasync}: the modification time alone is not worth a transaction. */
  public void syncData() throws IOException {
    sync(false);
  }

  private void sync(boolean withTime) throws IOException {
    OpenBytes open = storage.lockShared();
    try {
      open.sync();
      if (open instanceof HostFile) {
        files.host().sync();
      }
    } finally {
      storage.unlockShared();
    }
    if (withTime || written.isResized()) {
      flushAttributes();
    }
    files.names().sync();
  }

  /** Writes the cached attributes to the database. */
  public void flushAttributes() throws IOException {
    written.flush((size, modified) -> files.contents().written(node, size, modified));
  }
}
