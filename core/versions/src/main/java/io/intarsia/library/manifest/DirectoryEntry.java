package io.intarsia.library.manifest;

import io.intarsia.formats.filesystem.FileType;
import io.intarsia.formats.filesystem.Xattr;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.object.BodyReader;
import io.intarsia.store.object.BodyWriter;
import io.intarsia.store.object.ReferenceTable;
import io.intarsia.store.object.StoredObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry of a directory tree, independent of its position on the disk. Equal entries in different
 * images have the same encoding.
 *
 * @param name the raw name; empty for a root
 * @param size the logical size of a regular file in bytes, otherwise 0
 * @param content the content of a regular file, otherwise {@link ContentId#UNKNOWN}
 * @param directory the fingerprint of a directory's object, otherwise null
 * @param target the target of a symbolic link, otherwise null
 */
public record DirectoryEntry(
    byte[] name,
    FileType type,
    int mode,
    long uid,
    long gid,
    long mtimeSeconds,
    int mtimeNanos,
    List<Xattr> xattrs,
    long size,
    ContentId content,
    @Nullable Fingerprint directory,
    byte @Nullable [] target,
    int deviceMajor,
    int deviceMinor) {
  private static final int MAX_NAME_BYTES = 1 << 16;
  private static final int MAX_TARGET_BYTES = 1 << 20;
  private static final int MAX_XATTRS = 1 << 16;
  private static final int MAX_XATTR_BYTES = 16 << 20;
  private static final int HAS_XATTRS = 0x80;

  /** The fingerprint of a directory's object. */
  public Fingerprint requireDirectory() {
    if (directory == null) {
      throw new IllegalStateException("not a directory");
    }
    return directory;
  }

  /** Returns a copy with a different content id. */
  public DirectoryEntry withContent(ContentId known) {
    return copy(name, known, directory);
  }

  /** Returns a copy with different data or a different link target. */
  public DirectoryEntry withData(long size, ContentId content, byte @Nullable [] target) {
    return new DirectoryEntry(
        name,
        type,
        mode,
        uid,
        gid,
        mtimeSeconds,
        mtimeNanos,
        xattrs,
        size,
        content,
        directory,
        target,
        deviceMajor,
        deviceMinor);
  }

  /** Returns a copy with different owners, which the ACLs among the attributes name too. */
  public DirectoryEntry withOwners(long uid, long gid, List<Xattr> xattrs) {
    return new DirectoryEntry(
        name,
        type,
        mode,
        uid,
        gid,
        mtimeSeconds,
        mtimeNanos,
        xattrs,
        size,
        content,
        directory,
        target,
        deviceMajor,
        deviceMinor);
  }

  /** Returns a copy with a different modification time. */
  public DirectoryEntry withMtime(long seconds) {
    return new DirectoryEntry(
        name,
        type,
        mode,
        uid,
        gid,
        seconds,
        0,
        xattrs,
        size,
        content,
        directory,
        target,
        deviceMajor,
        deviceMinor);
  }

  /** Returns a copy with a different name. */
  public DirectoryEntry withName(byte[] other) {
    return copy(other, content, directory);
  }

  /** Returns a copy with a different directory fingerprint. */
  DirectoryEntry withDirectory(@Nullable Fingerprint object) {
    return copy(name, content, object);
  }

  private DirectoryEntry copy(byte[] name, ContentId content, @Nullable Fingerprint directory) {
    return new DirectoryEntry(
        name,
        type,
        mode,
        uid,
        gid,
        mtimeSeconds,
        mtimeNanos,
        xattrs,
        size,
        content,
        directory,
        target,
        deviceMajor,
        deviceMinor);
  }

  void write(BodyWriter body, ReferenceTable references) {
    body.bytes(name);
    body.u8(type.code() | (xattrs.isEmpty() ? 0 : HAS_XATTRS));
    body.varint(mode).varint(uid).varint(gid).signed(mtimeSeconds).varint(mtimeNanos);
    switch (type) {
      case FILE -> {
        body.varint(size);
        content.writeDetailed(body, references);
      }
      case DIRECTORY -> body.varint(references.object(requireDirectory()));
      case SYMLINK -> body.bytes(target == null ? new byte[0] : target);
      case CHARACTER_DEVICE, BLOCK_DEVICE -> body.varint(deviceMajor).varint(deviceMinor);
      case FIFO, SOCKET -> {}
    }
    if (!xattrs.isEmpty()) {
      body.varint(xattrs.size());
      for (Xattr xattr : xattrs) {
        body.bytes(xattr.name()).bytes(xattr.value());
      }
    }
  }

  static DirectoryEntry read(BodyReader body, StoredObject object) throws InvalidObjectException {
    byte[] name = body.bytes(MAX_NAME_BYTES);
    int typeAndFlags = body.u8();
    int typeNumber = typeAndFlags & ~HAS_XATTRS;
    FileType type = FileType.ofCode(typeNumber);
    if (type == null) {
      throw new InvalidObjectException("unknown file type " + typeNumber);
    }
    int mode = body.varintInt(07777);
    long uid = body.varint(0xFFFF_FFFFL);
    long gid = body.varint(0xFFFF_FFFFL);
    long mtimeSeconds = body.signed();
    int mtimeNanos = body.varintInt(999_999_999);
    long size = 0;
    ContentId content = ContentId.UNKNOWN;
    Fingerprint directory = null;
    byte[] target = null;
    int major = 0;
    int minor = 0;
    switch (type) {
      case FILE -> {
        size = body.varint(Long.MAX_VALUE);
        content = ContentId.read(body, object);
      }
      case DIRECTORY -> directory = References.object(body, object);
      case SYMLINK -> target = body.bytes(MAX_TARGET_BYTES);
      case CHARACTER_DEVICE, BLOCK_DEVICE -> {
        major = body.varintInt(Integer.MAX_VALUE);
        minor = body.varintInt(Integer.MAX_VALUE);
      }
      case FIFO, SOCKET -> {}
    }
    List<Xattr> xattrs = (typeAndFlags & HAS_XATTRS) == 0 ? List.of() : readXattrs(body);
    return new DirectoryEntry(
        name,
        type,
        mode,
        uid,
        gid,
        mtimeSeconds,
        mtimeNanos,
        xattrs,
        size,
        content,
        directory,
        target,
        major,
        minor);
  }

  private static List<Xattr> readXattrs(BodyReader body) throws InvalidObjectException {
    return body.list(
        MAX_XATTRS, 2, () -> new Xattr(body.bytes(MAX_NAME_BYTES), body.bytes(MAX_XATTR_BYTES)));
  }
}
