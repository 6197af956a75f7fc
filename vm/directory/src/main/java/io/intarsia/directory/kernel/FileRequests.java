package io.intarsia.directory.kernel;

import io.intarsia.directory.files.FileBytes;
import io.intarsia.directory.files.OpenFiles;
import io.intarsia.directory.names.NodeContents;
import io.intarsia.directory.storing.FileStorer;
import io.intarsia.fuse.kernel.Message;
import io.intarsia.fuse.node.ErrnoException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Handles requests for file data. Each method writes the reply. Thread-safe. */
final class FileRequests {
  private static final int KEEP_CACHE = 1 << 1;
  private static final int FDATASYNC = 1;
  private static final int TRUNCATE = 01000;
  private static final int SEEK_DATA = 3;
  private static final int SEEK_HOLE = 4;
  private static final int KEEP_SIZE = 1;
  private static final int PUNCH_HOLE = 2;
  private static final int ZERO_RANGE = 16;

  /** The reply has 32 bits for the length, and callers ask for the rest. */
  private static final long MAX_COPIED = 1L << 30;

  private static final int OPEN_KILL_SUIDGID = 1;
  private static final int WRITE_KILL_SUIDGID = 1 << 2;

  private final OpenFiles files;
  private final FileStorer storer;
  private final PrivilegeRemover privileges;
  private final Map<Long, FileBytes> open = new ConcurrentHashMap<>();
  private final AtomicLong last = new AtomicLong();

  FileRequests(OpenFiles files, FileStorer storer, PrivilegeRemover privileges) {
    this.files = files;
    this.storer = storer;
    this.privileges = privileges;
  }

  void open(Message message) throws IOException {
    long node = message.node();
    if ((message.getInt(0) & TRUNCATE) != 0) {
      privileges.beforeWrite(node, (message.getInt(4) & OPEN_KILL_SUIDGID) != 0);
      FileBytes file = files.open(node);
      try {
        file.truncate(0);
        opened(message, node);
      } finally {
        files.close(file);
      }
    } else {
      opened(message, node);
    }
  }

  /** Opens a file, and writes its handle to the reply. */
  void opened(Message message, long node) throws IOException {
    FileBytes file = files.open(node);
    long handle = last.incrementAndGet();
    open.put(handle, file);
    message.putLong(handle);
    message.putInt(KEEP_CACHE);
    message.putInt(0);
  }

  private FileBytes file(long handle) throws ErrnoException {
    FileBytes file = open.get(handle);
    if (file == null) {
      throw new ErrnoException(ErrnoException.EINVAL);
    }
    return file;
  }

  void read(Message message) throws IOException {
    int length = Math.min(message.getInt(16), Message.MAX_DATA);
    ByteBuffer buffer = message.replyBytes(length);
    message.put(file(message.getLong(0)).read(message.getLong(8), buffer));
  }

  void write(Message message) throws IOException {
    int length = message.getInt(16);
    privileges.beforeWrite(message.node(), (message.getInt(20) & WRITE_KILL_SUIDGID) != 0);
    file(message.getLong(0)).write(message.getLong(8), message.bytes(40, length));
    message.putInt(length);
    message.putInt(0);
  }

  void release(Message message) throws IOException {
    FileBytes file = open.remove(message.getLong(0));
    if (file != null) {
      privileges.invalidate(file.node());
      files.close(file);
    }
  }

  void sync(Message message) throws IOException {
    FileBytes file = file(message.getLong(0));
    if ((message.getInt(8) & FDATASYNC) != 0) {
      file.syncData();
    } else {
      file.sync();
    }
  }

  void allocate(Message message) throws IOException {
    FileBytes file = file(message.getLong(0));
    long offset = message.getLong(8);
    long length = message.getLong(16);
    int mode = message.getInt(24);
    boolean keepsSize = (mode & KEEP_SIZE) != 0;
    privileges.beforeWrite(file.node(), message.user() != 0);
    switch (mode & ~KEEP_SIZE) {
      case 0 -> {} // no preallocation, since the data may be deduplicated
      case PUNCH_HOLE, ZERO_RANGE -> file.zero(offset, length);
      default -> throw new ErrnoException(ErrnoException.EOPNOTSUPP);
    }
    if (!keepsSize && offset + length > file.size()) {
      file.truncate(offset + length);
    }
  }

  void seek(Message message) throws IOException {
    FileBytes file = file(message.getLong(0));
    long offset = message.getLong(8);
    int whence = message.getInt(16);
    if (whence != SEEK_DATA && whence != SEEK_HOLE) {
      throw new ErrnoException(ErrnoException.EINVAL);
    }
    if (offset < 0 || offset >= file.size()) {
      throw new ErrnoException(ErrnoException.ENXIO);
    }
    long found = file.next(whence == SEEK_DATA, offset);
    if (whence == SEEK_DATA && found == file.size()) {
      throw new ErrnoException(ErrnoException.ENXIO);
    }
    message.putLong(found);
  }

  /** Shares another file's data if possible; otherwise the kernel copies it. */
  void copy(Message message) throws IOException {
    FileBytes from = file(message.getLong(0));
    FileBytes to = file(message.getLong(24));
    privileges.beforeWrite(to.node(), message.user() != 0);
    long offset = message.getLong(8);
    long end = Math.min(from.size(), offset + Math.min(message.getLong(40), MAX_COPIED));
    if (offset == 0 && end >= NodeContents.MIN_STORED_BYTES && to.size() == 0) {
      storer.prepareCopy(from);
    }
    if (from.node() == to.node()
        || offset != message.getLong(32)
        || !to.clones().adopt(from, offset, end)) {
      throw new ErrnoException(ErrnoException.EOPNOTSUPP);
    }
    message.putInt((int) (end - offset));
    message.putInt(0);
  }

  /** Closes what programs left open. */
  void close() throws IOException {
    for (long handle : List.copyOf(open.keySet())) {
      FileBytes file = open.remove(handle);
      if (file != null) {
        files.close(file);
      }
    }
  }
}
