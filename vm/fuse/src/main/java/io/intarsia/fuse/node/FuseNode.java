package io.intarsia.fuse.node;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.filesystem.Xattr;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A file, directory, link or device. Each method may be called by several threads. */
public interface FuseNode {
  Attributes attributes() throws IOException;

  /** Whether {@link #attributes} and access lists stay as they are. */
  default boolean keepsAttributes() {
    return true;
  }

  default Directory directory() throws IOException {
    throw new ErrnoException(ErrnoException.ENOTDIR);
  }

  /** Whether its bytes can be written: then it is a {@link io.intarsia.bytes.WritableDisk}. */
  default boolean isWritable() {
    return false;
  }

  /** Whether truncating a writable file succeeds without effect, as on a block device. */
  default boolean ignoresTruncation() {
    return true;
  }

  /** The bytes of a regular file, to be closed after use. */
  default ByteSource open() throws IOException {
    throw new ErrnoException(ErrnoException.EINVAL);
  }

  default byte[] target() throws IOException {
    throw new ErrnoException(ErrnoException.EINVAL);
  }

  /** The extended attributes that a listing names. */
  default List<Xattr> xattrs() throws IOException {
    return List.of();
  }

  /** The value of an extended attribute, also of one that listings leave out; null if none. */
  default byte @Nullable [] xattr(byte[] name) throws IOException {
    for (Xattr xattr : xattrs()) {
      if (Arrays.equals(xattr.name(), name)) {
        return xattr.value();
      }
    }
    return null;
  }

  /** The maximum length of an attribute whose read has side effects, for size probes; else 0. */
  default int maxBytesOf(byte[] xattr) {
    return 0;
  }
}
