package io.intarsia.directory.files;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.live.overlay.LayeredDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * The storage of an open file, and the lock that guards it. {@link DataState} lists its states and
 * transitions. Callers hold a lock while they use the state, and the exclusive lock to change it.
 */
final class FileStorage {
  /** The default overlay capacity. Each TiB takes a host file, and most files are smaller. */
  private static final long DEFAULT_CAPACITY = 1L << 40;

  /** Files up to this size get the default capacity. */
  private static final long SMALL_FILE_BYTES = DEFAULT_CAPACITY / 4;

  private static final byte[] NO_KEY = new byte[0];

  private final long node;
  private final OpenFiles files;

  /** Shared by readers and writers; exclusive while the data is relocated. */
  private final ReentrantReadWriteLock use = new ReentrantReadWriteLock();

  private final Written written;
  private DataState state;

  /** The open storage of the state. Null after a failure, until the next access reopens it. */
  private @Nullable OpenBytes bytes;

  FileStorage(Node node, OpenFiles files, Written written) throws IOException {
    this.node = node.id();
    this.files = files;
    this.written = written;
    Node.Bytes named = node.bytes();
    boolean isReserved =
        node.size() == 0
            && named.content() == 0
            && named.written() != 0
            && !files.host().has(named.written());
    this.state = isReserved ? new DataState.Reserved(named.written()) : DataState.at(named);
    open();
  }

  private OpenBytes open() throws IOException {
    OpenBytes opened =
        switch (state) {
          case DataState.Reserved _, DataState.ReadOnly _ ->
              new ContentBytes(
                  location().content() == 0 ? new MemorySource("empty", new byte[0]) : content());
          case DataState.InHostFile _ -> new HostFile(files.host().existing(location().written()));
          case DataState.InOverlay _ -> overlay();
        };
    bytes = opened;
    return opened;
  }

  DataState state() {
    return state;
  }

  @Nullable OpenBytes bytes() {
    return bytes;
  }

  Node.Bytes location() {
    return state.location();
  }

  private OverlayBytes overlay() throws IOException {
    Path path = files.host().existing(location().written());
    LayeredDisk disk = LayeredDisk.open(path, location().firstLayer(), content(), NO_KEY);
    try {
      if (disk.nextData(size()) < disk.size()) {
        disk.zero(size(), disk.size() - size()); // written before a crash, and not counted
      }
      return new OverlayBytes(disk, new OverlaySize(path, size()));
    } catch (IOException e) {
      disk.close();
      throw e;
    }
  }

  /** Takes the shared lock, and reopens the storage if necessary. */
  OpenBytes lockShared() throws IOException {
    use.readLock().lock();
    OpenBytes open = bytes;
    while (open == null) {
      use.readLock().unlock();
      lock();
      use.readLock().lock();
      use.writeLock().unlock();
      open = bytes;
    }
    return open;
  }

  void unlockShared() {
    use.readLock().unlock();
  }

  /** Takes the exclusive lock, and reopens the storage if necessary. */
  OpenBytes lock() throws IOException {
    use.writeLock().lock();
    try {
      return bytes == null ? open() : bytes;
    } catch (IOException | RuntimeException e) {
      use.writeLock().unlock();
      throw e;
    }
  }

  void unlock() {
    use.writeLock().unlock();
  }

  /** Opens the backing content. */
  ByteSource content() throws IOException {
    return files.open().open(location().content(), location().contentBytes());
  }

  private long size() {
    return written.size();
  }

  /** Whether closing it requires a sync, which may be slow. */
  boolean hasOverlay() {
    use.readLock().lock();
    try {
      return bytes instanceof OverlayBytes;
    } finally {
      use.readLock().unlock();
    }
  }

  void makeWritable() throws IOException {
    lock();
    try {
      switch (state) {
        case DataState.Reserved reserved -> createReserved(reserved.hostFile());
        case DataState.ReadOnly _ -> createWritable();
        case DataState.InHostFile _, DataState.InOverlay _ -> {}
      }
    } finally {
      use.writeLock().unlock();
    }
  }

  /** Needs no change in the database, which already names the host file. */
  private void createReserved(long number) throws IOException {
    closeFiles();
    Path path = files.host().path(number);
    bytes = new HostFile(path);
    state = new DataState.InHostFile(new Node.Bytes(number, 0, 0, 0));
    DirectoryOwner.give(path);
  }

  /** Creates an overlay on the content, or a host file if there is no content. */
  private void createWritable() throws IOException {
    long number = files.names().newId();
    Path path = files.host().path(number);
    try {
      if (location().content() == 0) {
        try (HostFile file = new HostFile(path)) {
          file.truncate(0, size());
        }
      } else {
        Files.createDirectory(path);
        LayeredDisk.create(
            path, size() > SMALL_FILE_BYTES ? FileBytes.MAX_BYTES : DEFAULT_CAPACITY, NO_KEY);
        files.host().sync(); // before the database refers to it
      }
      DirectoryOwner.give(path);
      files.pending().add(node, 0);
      move(
          new Node.Bytes(number, 0, location().content(), location().contentBytes()), size(), null);
      files.updateBase(node);
    } catch (IOException e) {
      if (location().written() != number) {
        files.host().delete(number);
      }
      throw e;
    }
  }

  /** The location, for callers that hold no lock. */
  Node.Bytes place() {
    use.readLock().lock();
    try {
      return location();
    } finally {
      use.readLock().unlock();
    }
  }

  /**
   * Relocates the data, onto {@code newContent} if given. On failure, reopens the recorded
   * location.
   */
  void move(Node.Bytes next, long size, @Nullable StoredContent newContent) throws IOException {
    closeFiles();
    setLocation(next, size, newContent);
    open();
  }

  /** Records the location of the data; durable after the next sync of the database. */
  void setLocation(Node.Bytes next, long size, @Nullable StoredContent newContent)
      throws IOException {
    setLocation(next, size, newContent, 0);
  }

  /** The same for a new content that has {@code sharedBytes} of the old one. */
  void setLocation(Node.Bytes next, long size, @Nullable StoredContent newContent, long sharedBytes)
      throws IOException {
    files.contents().place(node, size, next, newContent, sharedBytes);
    state = DataState.at(next);
    if (next.written() == 0) {
      files.pending().remove(node);
    }
  }

  private void closeFiles() throws IOException {
    OpenBytes old = bytes;
    bytes = null;
    if (old != null) {
      old.close();
    }
  }

  /** Closes what is open, after the last user. */
  void close() throws IOException {
    use.writeLock().lock();
    try {
      closeFiles();
    } finally {
      use.writeLock().unlock();
    }
  }
}
