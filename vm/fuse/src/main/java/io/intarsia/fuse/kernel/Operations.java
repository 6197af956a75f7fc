package io.intarsia.fuse.kernel;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.WritableDisk;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Xattr;
import io.intarsia.fuse.node.Attributes;
import io.intarsia.fuse.node.Directory;
import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.fuse.node.FuseNode;
import java.io.IOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Handles the kernel's requests for a tree. Each method writes the reply. Thread-safe. */
record Operations(Nodes nodes, OpenFiles files) {
  /** The cache timeout for immutable data. */
  private static final long FOREVER_SECONDS = 365 * 24 * 3600L;

  private static final long CHANGING_SECONDS = 1;
  private static final int DIRECT_BLOCK_BYTES = 256 << 10;

  private static final int DIRECT_IO = 1;
  private static final int KEEP_CACHE = 1 << 1;
  private static final int CACHE_DIRECTORY = 1 << 3;
  private static final int PARALLEL_DIRECT_WRITES = 1 << 6;

  private static final int WRITE_ACCESS = 3;
  private static final int O_TRUNC = 01000;
  private static final int MAY_WRITE = 2;
  private static final int SET_MODE_OR_OWNER = 7;
  private static final int SET_SIZE = 8;
  private static final int SEEK_DATA = 3;
  private static final int SEEK_HOLE = 4;
  private static final int KEEP_SIZE = 1;
  private static final int PUNCH_HOLE = 2;
  private static final int ZERO_RANGE = 16;

  void lookup(Message message) throws IOException {
    Directory directory = nodes.directory(message.node());
    Directory.Entry entry = directory.find(message.getName(0));
    if (entry != null) {
      putEntry(message, directory, entry, entry.node().attributes());
    } else if (directory.isChanging()) {
      throw new ErrnoException(ErrnoException.ENOENT);
    } else {
      Structures.putNoEntry(message, FOREVER_SECONDS);
    }
  }

  private void putEntry(
      Message message, Directory directory, Directory.Entry entry, Attributes attributes)
      throws IOException {
    Structures.putEntry(
        message,
        nodes.register(message.node(), entry, attributes.type()),
        directory.isChanging() ? CHANGING_SECONDS : FOREVER_SECONDS,
        attributeSeconds(entry.node()),
        status(entry.node(), attributes));
  }

  private static Status status(FuseNode node, Attributes attributes) {
    Status.Time time = new Status.Time(attributes.mtimeSeconds(), attributes.mtimeNanos());
    int minor = attributes.deviceMinor();
    return new Status(
        attributes.inode(),
        typeBits(attributes.type()) | attributes.mode(),
        attributes.links(),
        attributes.uid(),
        attributes.gid(),
        (minor & 0xFF) | attributes.deviceMajor() << 8 | (minor & ~0xFF) << 12,
        attributes.size(),
        attributes.size(),
        time,
        time,
        time,
        blockBytes(node));
  }

  private static int typeBits(FileType type) {
    return switch (type) {
      case FIFO -> 0010000;
      case CHARACTER_DEVICE -> 0020000;
      case DIRECTORY -> Status.DIRECTORY;
      case BLOCK_DEVICE -> 0060000;
      case FILE -> 0100000;
      case SYMLINK -> 0120000;
      case SOCKET -> 0140000;
    };
  }

  /** Programs should read uncached files in large pieces. */
  private static int blockBytes(FuseNode node) {
    return node.isWritable() ? DIRECT_BLOCK_BYTES : 0;
  }

  /** After a truncation, the kernel must learn that a live disk has kept its size. */
  private static long attributeSeconds(FuseNode node) {
    if (node.isWritable()) {
      return 0;
    }
    return node.keepsAttributes() ? FOREVER_SECONDS : CHANGING_SECONDS;
  }

  void attributes(Message message) throws IOException {
    FuseNode node = nodes.node(message.node());
    Structures.putStatus(message, attributeSeconds(node), status(node, node.attributes()));
  }

  /** Like a block device, a live disk keeps its size when it is truncated. */
  void changeAttributes(Message message) throws IOException {
    FuseNode node = nodes.node(message.node());
    int valid = message.getInt(0);
    if (!node.isWritable()) {
      throw new ErrnoException(ErrnoException.EROFS);
    }
    long size = message.getLong(16);
    boolean keepsSize = size == node.attributes().size() || (size == 0 && node.ignoresTruncation());
    if ((valid & SET_MODE_OR_OWNER) != 0 || ((valid & SET_SIZE) != 0 && !keepsSize)) {
      throw new ErrnoException(ErrnoException.EPERM);
    }
    attributes(message);
  }

  void target(Message message) throws IOException {
    byte[] target = nodes.node(message.node()).target();
    message.putBytes(target, target.length);
  }

  void mayAccess(Message message) throws IOException {
    FuseNode node = nodes.node(message.node());
    if ((message.getInt(0) & MAY_WRITE) != 0 && !node.isWritable()) {
      throw new ErrnoException(ErrnoException.EROFS);
    }
  }

  void openDirectory(Message message) throws IOException {
    message.putLong(0);
    message.putInt(nodes.directory(message.node()).isChanging() ? 0 : KEEP_CACHE | CACHE_DIRECTORY);
    message.putInt(0);
  }

  /** Lists entries from an offset. READDIRPLUS also counts as a lookup of each entry. */
  void list(Message message) throws IOException {
    Directory directory = nodes.directory(message.node());
    Structures.putDots(message, 1, 1);
    directory.list(
        (int) Math.max(0, message.getLong(8) - 2),
        entry -> {
          if (!Structures.hasRoom(message, entry.name())) {
            return false;
          }
          Attributes attributes = entry.node().attributes();
          if (message.operation() == Operation.READDIRPLUS) {
            putEntry(message, directory, entry, attributes);
          }
          Structures.putName(
              message,
              attributes.inode(),
              entry.position() + 3L,
              entry.name(),
              typeBits(attributes.type()));
          return true;
        });
  }

  void open(Message message) throws IOException {
    FuseNode node = nodes.node(message.node());
    if ((message.getInt(0) & WRITE_ACCESS) != 0 && !node.isWritable()) {
      throw new ErrnoException(ErrnoException.EROFS);
    }
    if ((message.getInt(0) & O_TRUNC) != 0 && !node.ignoresTruncation()) {
      throw new ErrnoException(ErrnoException.EPERM);
    }
    message.putLong(files.add(node.open()));
    message.putInt(node.isWritable() ? DIRECT_IO | PARALLEL_DIRECT_WRITES : KEEP_CACHE);
    message.putInt(0);
  }

  void read(Message message) throws IOException {
    ByteSource file = files.get(message.getLong(0));
    long offset = message.getLong(8);
    int wanted = Math.min(message.getInt(16), Message.MAX_DATA);
    int length = Math.clamp(file.size() - offset, 0, wanted);
    byte[] buffer = message.scratch(length);
    file.read(offset, buffer, 0, length);
    message.putBytes(buffer, length);
  }

  void write(Message message) throws IOException {
    WritableDisk disk = files.disk(message.getLong(0));
    long offset = message.getLong(8);
    int length = Math.clamp(disk.size() - offset, 0, message.getInt(16));
    if (length == 0) {
      throw new ErrnoException(ErrnoException.ENOSPC);
    }
    disk.write(offset, message.getBytes(40, length), 0, length);
    message.putInt(length);
    message.putInt(0);
  }

  void release(Message message) throws IOException {
    files.close(message.getLong(0));
  }

  void sync(Message message) throws IOException {
    if (files.get(message.getLong(0)) instanceof WritableDisk disk) {
      disk.flush();
    }
  }

  void allocate(Message message) throws IOException {
    WritableDisk disk = files.disk(message.getLong(0));
    long offset = message.getLong(8);
    int mode = message.getInt(24) & ~KEEP_SIZE;
    if (mode != PUNCH_HOLE && mode != ZERO_RANGE) {
      throw new ErrnoException(ErrnoException.EOPNOTSUPP);
    }
    long length = Math.min(message.getLong(16), disk.size() - offset);
    if (length > 0) {
      disk.zero(offset, length);
    }
  }

  void seek(Message message) throws IOException {
    ByteSource file = files.get(message.getLong(0));
    long offset = message.getLong(8);
    if (offset < 0 || offset >= file.size()) {
      throw new ErrnoException(ErrnoException.ENXIO);
    }
    long found =
        switch (message.getInt(16)) {
          case SEEK_DATA -> file.nextData(offset);
          case SEEK_HOLE -> file.nextHole(offset);
          default -> throw new ErrnoException(ErrnoException.EINVAL);
        };
    if (found == file.size() && message.getInt(16) == SEEK_DATA) {
      throw new ErrnoException(ErrnoException.ENXIO);
    }
    message.putLong(found);
  }

  void xattr(Message message) throws IOException {
    FuseNode node = nodes.node(message.node());
    byte[] name = message.getName(8);
    int maxBytes = message.getInt(0) == 0 ? node.maxBytesOf(name) : 0;
    byte @Nullable [] value = maxBytes > 0 ? new byte[maxBytes] : node.xattr(name);
    if (value == null) {
      throw new ErrnoException(ErrnoException.ENODATA);
    }
    Structures.putSized(message, value);
  }

  void xattrs(Message message) throws IOException {
    int length = 0;
    byte[] names = new byte[0];
    for (Xattr xattr : nodes.node(message.node()).xattrs()) {
      names = Arrays.copyOf(names, length + xattr.name().length + 1);
      System.arraycopy(xattr.name(), 0, names, length, xattr.name().length);
      length = names.length;
    }
    Structures.putSized(message, names);
  }

  /** Handles {@code BATCH_FORGET}. */
  void forgetMany(Message message) {
    for (int i = 0; i < message.getInt(0); i++) {
      nodes.forget(message.getLong(8 + 16 * i), message.getLong(16 + 16 * i));
    }
  }
}
