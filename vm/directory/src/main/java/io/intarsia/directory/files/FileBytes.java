package io.intarsia.directory.files;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.DirectoryOwner;
import io.intarsia.bytes.MemorySource;
import io.intarsia.directory.names.Contents;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.live.overlay.LayerStack;
import io.intarsia.live.overlay.LayeredDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/** The data of an open file. {@link DataState} lists its states and transitions. Thread-safe. */
public final class FileBytes {
  /** The same limit as ext4. */
  public static final long MAX_BYTES = 1L << 44;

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

  FileBytes(Node node, OpenFiles files) throws IOException {
    this.node = node.id();
    this.files = files;
    this.written = new Written(node.size());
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
          case DataState.InHostFile _ -> new HostFile(files.host().path(location().written()));
          case DataState.InOverlay _ -> new OverlayBytes(overlay());
        };
    bytes = opened;
    return opened;
  }

  /** The caller holds a lock. */
  private Node.Bytes location() {
    return state.location();
  }

  private LayeredDisk overlay() throws IOException {
    LayeredDisk disk =
        LayeredDisk.open(
            files.host().path(location().written()), location().firstLayer(), content(), NO_KEY);
    if (disk.nextData(size()) < disk.size()) {
      disk.zero(size(), disk.size() - size()); // written before a crash, and not counted
    }
    return disk;
  }

  /** Takes the shared lock. */
  private OpenBytes share() throws IOException {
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

  /** Takes the exclusive lock. */
  private OpenBytes lock() throws IOException {
    use.writeLock().lock();
    try {
      return bytes == null ? open() : bytes;
    } catch (IOException | RuntimeException e) {
      use.writeLock().unlock();
      throw e;
    }
  }

  private ByteSource content() throws IOException {
    return files.open().open(location().content(), location().contentBytes());
  }

  public long node() {
    return node;
  }

  public long size() {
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

  /** The modification time in Unix nanoseconds; 0 if the database has it. */
  public long modified() {
    return written.modified();
  }

  /** Reads up to the end of the file, or of the buffer; returns how much that is. */
  public int read(long offset, ByteBuffer into) throws IOException {
    OpenBytes open = share();
    try {
      int length = Math.clamp(size() - offset, 0, into.remaining());
      into.limit(into.position() + length);
      open.read(offset, into);
      return length;
    } finally {
      use.readLock().unlock();
    }
  }

  public void write(long offset, ByteBuffer from) throws IOException {
    long end = offset + from.remaining();
    if (offset < 0 || end > MAX_BYTES) {
      throw new ErrnoException(ErrnoException.EFBIG);
    }
    files.host().requireRoom(from.remaining()); // the remaining space is reserved for the database
    change(open -> open.write(offset, from), end);
  }

  /** A change of the bytes; false if they must be made writable first. */
  @FunctionalInterface
  private interface Change {
    boolean of(OpenBytes bytes) throws IOException;
  }

  /** The file is at least {@code end} bytes long after the change. */
  private void change(Change change, long end) throws IOException {
    while (!tryChange(change, end)) {
      makeWritable();
    }
  }

  private boolean tryChange(Change change, long end) throws IOException {
    OpenBytes open = share();
    try {
      if (!change.of(open)) {
        return false;
      }
      written.upTo(end);
      files.changed(node);
      return true;
    } finally {
      use.readLock().unlock();
    }
  }

  private void makeWritable() throws IOException {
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
        LayeredDisk.create(path, size() > SMALL_FILE_BYTES ? MAX_BYTES : DEFAULT_CAPACITY, NO_KEY);
        files.host().sync(); // before the database refers to it
      }
      DirectoryOwner.give(path);
      move(
          new Node.Bytes(number, 0, location().content(), location().contentBytes()), size(), null);
    } catch (IOException e) {
      if (location().written() != number) {
        files.unusedFile(number);
      }
      throw e;
    }
  }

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
  private void move(Node.Bytes next, long size, @Nullable StoredContent newContent)
      throws IOException {
    closeFiles();
    setLocation(next, size, newContent);
    open();
  }

  /** Records the location of the data; durable after the next sync of the database. */
  private void setLocation(Node.Bytes next, long size, @Nullable StoredContent newContent)
      throws IOException {
    StoredContent unused = files.contents().place(node, size, next, newContent);
    state = DataState.at(next);
    files.unused(unused);
  }

  private void closeFiles() throws IOException {
    OpenBytes old = bytes;
    bytes = null;
    if (old != null) {
      old.close();
    }
  }

  /** Truncates the file, or extends it with zeros. */
  public void truncate(long size) throws IOException {
    if (size < 0 || size > MAX_BYTES) {
      throw new ErrnoException(ErrnoException.EFBIG);
    }
    OpenBytes open = lock();
    try {
      if (size == 0 && !(state instanceof DataState.InHostFile)) {
        long unused = location().written();
        move(Node.Bytes.NONE, 0, null);
        files.unusedFile(unused);
      } else if (state instanceof DataState.ReadOnly && size < location().contentBytes()) {
        move(new Node.Bytes(0, 0, location().content(), size), size, null);
      } else if (state instanceof DataState.Reserved) {
        setLocation(Node.Bytes.NONE, size, null); // zeros need no file on the host
      } else {
        open.truncate(size(), size);
      }
      written.truncate(size);
      files.changed(node);
    } finally {
      use.writeLock().unlock();
    }
  }

  /** Makes a range read as zeros; the file keeps its size. */
  public void zero(long offset, long length) throws IOException {
    long end = Math.min(offset + length, size());
    if (offset < end) {
      change(open -> open.zero(offset, end - offset), 0);
    }
  }

  /** The next offset that is data, or a hole; the size of the file if there is none. */
  public long next(boolean data, long offset) throws IOException {
    OpenBytes open = share();
    try {
      return open.next(data, offset, size());
    } finally {
      use.readLock().unlock();
    }
  }

  /** Returns when what was written is durable. */
  public void sync() throws IOException {
    sync(true);
  }

  /** As {@code fdatasync}: the modification time alone is not worth a transaction. */
  public void syncData() throws IOException {
    sync(false);
  }

  private void sync(boolean withTime) throws IOException {
    OpenBytes open = share();
    try {
      open.sync();
      if (open instanceof HostFile) {
        files.host().sync();
      }
    } finally {
      use.readLock().unlock();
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

  /** Turns the data so far into the backing content, and returns its number (0 if empty). */
  public long freeze() throws IOException {
    sync(); // most of the work, while others can still write
    lock();
    try {
      if (location().content() == 0 && size() > 0) {
        makeWritable(); // it was only extended
      }
      if (bytes instanceof HostFile host) {
        host.sync();
        long number = location().written();
        long data = HostFile.dataBytes(files.host().path(number));
        long id = files.names().newId();
        move(
            new Node.Bytes(0, 0, id, size()),
            size(),
            new StoredContent(id, number, 0, "", size(), data));
      }
      return location().content();
    } finally {
      use.writeLock().unlock();
    }
  }

  /** Whether the file is a content and nothing else. */
  public boolean isStored() throws IOException {
    OpenBytes open = lock();
    try {
      if (open instanceof OverlayBytes overlay) {
        dropEmptyOverlay(overlay.disk());
      }
      return bytes instanceof ContentBytes
          && location().contentBytes() == size()
          && (location().content() == 0
              || files.contents().content(location().content()).size() == size());
    } finally {
      use.writeLock().unlock();
    }
  }

  private void dropEmptyOverlay(LayeredDisk disk) throws IOException {
    LayerStack now = disk.seal();
    if (size() <= location().contentBytes() && now.nextChanged(0) >= size()) {
      long unused = location().written();
      move(new Node.Bytes(0, 0, location().content(), size()), size(), null);
      files.unusedFile(unused);
    }
  }

  /** A snapshot on top of the frozen content; null if the file no longer has that content. */
  public @Nullable Sealed seal() throws IOException {
    lock();
    try {
      makeWritable();
      return bytes instanceof OverlayBytes overlay
          ? Sealed.of(overlay.disk().seal(), size(), location().content())
          : null;
    } finally {
      use.writeLock().unlock();
    }
  }

  /** Whether this content backs the file. Snapshots on any other are no longer readable. */
  public boolean standsOn(long content) {
    return place().content() == content;
  }

  /** Rebases the file onto the stored snapshot; returns false if it was emptied meanwhile. */
  public boolean rebase(Sealed sealed, StoredContent stored) throws IOException {
    OpenBytes open = lock();
    try {
      if (!(open instanceof OverlayBytes overlay) || location().content() != sealed.base()) {
        return false;
      }
      setLocation(
          new Node.Bytes(
              location().written(), sealed.stack().nextLayer(), stored.id(), stored.size()),
          size(),
          stored);
      files.names().sync(); // before the committed layers are deleted
      overlay.disk().rebase(content(), sealed.stack());
      return true;
    } finally {
      use.writeLock().unlock();
    }
  }

  /** Shares another file's content for a range at the same offset; false if it must be copied. */
  public boolean adopt(FileBytes other, long offset, long end) throws IOException {
    Node.Bytes given = other.shared();
    if (given == null) {
      return false;
    }
    OpenBytes open = lock();
    try {
      boolean isEmpty = size() == 0 && open instanceof ContentBytes;
      boolean continues = location().content() == given.content() && location().written() == 0;
      if ((!isEmpty && !continues) || size() > offset) {
        return false;
      }
      long known = Math.min(end, given.contentBytes());
      long from = isEmpty ? 0 : location().contentBytes();
      try (ByteSource whole = files.open().open(given.content(), given.contentBytes())) {
        if (from < offset && whole.nextData(from) < Math.min(offset, known)) {
          return false; // it has more than the range
        }
      }
      move(new Node.Bytes(0, 0, given.content(), known), end, null);
      written.upTo(end);
      return true;
    } finally {
      use.writeLock().unlock();
    }
  }

  /** Initializes an empty file from a content; returns false if it is not empty. */
  public boolean begin(StoredContent stored) throws IOException {
    OpenBytes open = lock();
    try {
      if (size() != 0 || !(open instanceof ContentBytes)) {
        return false;
      }
      move(new Node.Bytes(0, 0, stored.id(), stored.size()), stored.size(), stored);
      written.upTo(stored.size());
      return true;
    } finally {
      use.writeLock().unlock();
    }
  }

  /** The location of the data, if other files can share it. */
  private Node.@Nullable Bytes shared() throws IOException {
    if (size() >= Contents.MIN_STORED_BYTES) {
      freeze();
    }
    share();
    try {
      return location().written() == 0 && location().content() != 0 ? location() : null;
    } finally {
      use.readLock().unlock();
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
