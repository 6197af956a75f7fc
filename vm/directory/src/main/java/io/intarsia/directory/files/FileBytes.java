package io.intarsia.directory.files;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.DirectoryOwner;
import io.intarsia.bytes.MemorySource;
import io.intarsia.directory.names.Contents;
import io.intarsia.directory.names.Node;
import io.intarsia.directory.names.StoredContent;
import io.intarsia.fuse.node.Refusal;
import io.intarsia.live.overlay.LayerStack;
import io.intarsia.live.overlay.LayeredDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of an open file. They begin as a file of the host. Once that is stored, what is written
 * goes to an overlay on top of the stored content. Thread-safe.
 */
public final class FileBytes {
  /** As ext4 has it. */
  public static final long MAX_BYTES = 1L << 44;

  /** The room of an overlay, which takes a file for each TiB: files mostly stay below one. */
  private static final long USUAL_ROOM = 1L << 40;

  /** Files up to this size get the usual room. */
  private static final long USUAL_BYTES = USUAL_ROOM / 4;

  private static final byte[] NO_KEY = new byte[0];

  private final long node;
  private final OpenFiles files;

  /** Held by readers and writers; exclusively, by what changes the place of the bytes. */
  private final ReentrantReadWriteLock use = new ReentrantReadWriteLock();

  private final Written written;
  private Node.Bytes place;

  /**
   * The number that the names have for a file on the host which is not made yet, or 0. The file is
   * empty meanwhile, and has no place.
   */
  private long reserved;

  /** Those of the place. Null after a failure, until the next access. */
  private @Nullable OpenBytes bytes;

  FileBytes(Node node, OpenFiles files) throws IOException {
    this.node = node.id();
    this.files = files;
    this.written = new Written(node.size());
    Node.Bytes named = node.bytes();
    if (node.size() == 0 && named.content() == 0 && !files.host().has(named.written())) {
      this.reserved = named.written();
    }
    this.place = reserved == 0 ? named : Node.Bytes.NONE;
    open();
  }

  private OpenBytes open() throws IOException {
    OpenBytes opened;
    if (place.written() == 0) {
      opened =
          new ContentBytes(
              place.content() == 0 ? new MemorySource("empty", new byte[0]) : content());
    } else if (place.content() == 0) {
      opened = new HostFile(files.host().path(place.written()));
    } else {
      opened = new OverlayBytes(overlay());
    }
    bytes = opened;
    return opened;
  }

  private LayeredDisk overlay() throws IOException {
    LayeredDisk disk =
        LayeredDisk.open(files.host().path(place.written()), place.firstLayer(), content(), NO_KEY);
    if (disk.nextData(size()) < disk.size()) {
      disk.zero(size(), disk.size() - size()); // written before a crash, and not counted
    }
    return disk;
  }

  /** Takes the lock of readers and writers. */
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

  /** Takes the lock of those that change the place of the bytes. */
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
    return files.open().open(place.content(), place.contentBytes());
  }

  /** The node that has these bytes. */
  public long node() {
    return node;
  }

  public long size() {
    return written.size();
  }

  /** Whether closing it makes bytes durable, which may take long. */
  boolean hasOverlay() {
    use.readLock().lock();
    try {
      return bytes instanceof OverlayBytes;
    } finally {
      use.readLock().unlock();
    }
  }

  /** When it was written, in nanoseconds since 1970; 0 if the names know that. */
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
      throw new Refusal(Refusal.EFBIG);
    }
    files.host().requireRoom(from.remaining()); // what is left is for the names
    change(open -> open.write(offset, from), end);
  }

  /** A change of the bytes; false if they must be made writable first. */
  @FunctionalInterface
  private interface Change {
    boolean of(OpenBytes bytes) throws IOException;
  }

  /**
   * @param end how far the file reaches at least after the change
   */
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
    OpenBytes open = lock();
    try {
      if (!(open instanceof ContentBytes)) {
        return;
      }
      if (reserved != 0) {
        takeReserved();
        return;
      }
      long number = files.names().newId();
      try {
        if (place.content() == 0) {
          try (HostFile made = new HostFile(files.host().path(number))) {
            made.truncate(0, size());
          }
        } else {
          Files.createDirectory(files.host().path(number));
          LayeredDisk.create(
              files.host().path(number), size() > USUAL_BYTES ? MAX_BYTES : USUAL_ROOM, NO_KEY);
          files.host().sync(); // before the names need it
        }
        DirectoryOwner.give(files.host().path(number));
        move(new Node.Bytes(number, 0, place.content(), place.contentBytes()), size(), null);
      } catch (IOException e) {
        if (place.written() != number) {
          files.unusedFile(number);
        }
        throw e;
      }
    } finally {
      use.writeLock().unlock();
    }
  }

  private void takeReserved() throws IOException {
    closeFiles();
    Path path = files.host().path(reserved);
    bytes = new HostFile(path);
    place = new Node.Bytes(reserved, 0, 0, 0);
    reserved = 0;
    DirectoryOwner.give(path);
  }

  Node.Bytes place() {
    use.readLock().lock();
    try {
      return place;
    } finally {
      use.readLock().unlock();
    }
  }

  /**
   * Has the file go on elsewhere. If that fails, it is opened again where the names say.
   *
   * @param made the content that it stands on then, if that is new
   */
  private void move(Node.Bytes next, long size, @Nullable StoredContent made) throws IOException {
    closeFiles();
    place(next, size, made);
    open();
  }

  /** Says durably, after the next sync of the names, where the bytes are. */
  private void place(Node.Bytes next, long size, @Nullable StoredContent made) throws IOException {
    StoredContent unused = files.contents().place(node, size, next, made);
    place = next;
    reserved = 0;
    files.unused(unused);
  }

  private void closeFiles() throws IOException {
    OpenBytes old = bytes;
    bytes = null;
    if (old != null) {
      old.close();
    }
  }

  /** Cuts the file, or makes it longer by zeros. */
  public void truncate(long size) throws IOException {
    if (size < 0 || size > MAX_BYTES) {
      throw new Refusal(Refusal.EFBIG);
    }
    OpenBytes open = lock();
    try {
      if (size == 0 && !(open instanceof HostFile)) {
        long unused = place.written();
        move(Node.Bytes.NONE, 0, null);
        files.unusedFile(unused);
      } else if (open instanceof ContentBytes && size < place.contentBytes()) {
        move(new Node.Bytes(0, 0, place.content(), size), size, null);
      } else if (reserved != 0) {
        place(Node.Bytes.NONE, size, null); // zeros need no file on the host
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
    OpenBytes open = share();
    try {
      open.sync();
      if (open instanceof HostFile) {
        files.host().sync();
      }
    } finally {
      use.readLock().unlock();
    }
    flushAttributes();
    files.names().sync();
  }

  /** Tells the names what only this knows. */
  public void flushAttributes() throws IOException {
    written.flush((size, modified) -> files.contents().written(node, size, modified));
  }

  /**
   * Has the file stand on what was written so far as on a content, which may still lie on the host.
   *
   * @return the number of the content; 0 for an empty file
   */
  public long freeze() throws IOException {
    sync(); // most of it while others write
    lock();
    try {
      if (place.content() == 0 && size() > 0) {
        makeWritable(); // it was only made longer
      }
      if (bytes instanceof HostFile host) {
        host.sync();
        long number = place.written();
        long data = HostFile.dataBytes(files.host().path(number));
        long id = files.names().newId();
        move(
            new Node.Bytes(0, 0, id, size()),
            size(),
            new StoredContent(id, number, 0, "", size(), data));
      }
      return place.content();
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
          && place.contentBytes() == size()
          && (place.content() == 0 || files.contents().content(place.content()).size() == size());
    } finally {
      use.writeLock().unlock();
    }
  }

  private void dropEmptyOverlay(LayeredDisk disk) throws IOException {
    LayerStack now = disk.seal();
    if (size() <= place.contentBytes() && now.nextChanged(0) >= size()) {
      long unused = place.written();
      move(new Node.Bytes(0, 0, place.content(), size()), size(), null);
      files.unusedFile(unused);
    }
  }

  /**
   * The file as it is, on top of the content that {@link #freeze} gave; programs write on. Null if
   * it has no such content any more.
   */
  public @Nullable Sealed seal() throws IOException {
    lock();
    try {
      makeWritable();
      return bytes instanceof OverlayBytes overlay
          ? Sealed.of(overlay.disk().seal(), size(), place.content())
          : null;
    } finally {
      use.writeLock().unlock();
    }
  }

  /**
   * Whether the file has its bytes from a content. What was sealed on another one can be read no
   * more.
   */
  public boolean standsOn(long content) {
    return place().content() == content;
  }

  /**
   * Has the file stand on a content that has the bytes of what was sealed.
   *
   * @return false if the file was emptied meanwhile
   */
  public boolean rebase(Sealed sealed, StoredContent stored) throws IOException {
    OpenBytes open = lock();
    try {
      if (!(open instanceof OverlayBytes overlay) || place.content() != sealed.base()) {
        return false;
      }
      place(
          new Node.Bytes(place.written(), sealed.stack().nextLayer(), stored.id(), stored.size()),
          size(),
          stored);
      files.names().sync(); // before the layers go that the content has now
      overlay.disk().rebase(content(), sealed.stack());
      return true;
    } finally {
      use.writeLock().unlock();
    }
  }

  /**
   * Takes the bytes of another file in place of copying them, where both stand on contents.
   *
   * @param offset where the range begins in both files
   * @return false if the bytes have to be copied
   */
  public boolean adopt(FileBytes other, long offset, long end) throws IOException {
    Node.Bytes given = other.shared();
    if (given == null) {
      return false;
    }
    OpenBytes open = lock();
    try {
      boolean isEmpty = size() == 0 && open instanceof ContentBytes;
      boolean goesOn = place.content() == given.content() && place.written() == 0;
      if ((!isEmpty && !goesOn) || size() > offset) {
        return false;
      }
      long known = Math.min(end, given.contentBytes());
      long from = isEmpty ? 0 : place.contentBytes();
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

  /**
   * Begins with a content.
   *
   * @return false if the file is not empty
   */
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

  /** Where the bytes are, if other files can have them, too. */
  private Node.@Nullable Bytes shared() throws IOException {
    if (size() >= Contents.MIN_STORED_BYTES) {
      freeze();
    }
    share();
    try {
      return place.written() == 0 && place.content() != 0 ? place : null;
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
