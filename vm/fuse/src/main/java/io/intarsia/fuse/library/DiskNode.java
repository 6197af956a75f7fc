package io.intarsia.fuse.library;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoSupplier;
import io.intarsia.formats.filesystem.FileType;
import io.intarsia.fuse.node.Attributes;
import io.intarsia.fuse.node.FuseNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** A disk as a file; {@code flush} commits a live image, and is null for stored disks. */
record DiskNode(
    NodeContext context, long size, @Nullable Flush flush, IoSupplier<ByteSource> opener)
    implements FuseNode {
  private static final byte[] FLUSH = "user.intarsia.flush".getBytes(StandardCharsets.US_ASCII);
  private static final int MAX_VERSION_BYTES = 250;

  @FunctionalInterface
  interface Flush {
    /** Commits the live image and returns the version as {@code NAME@V}. */
    String run() throws IOException;
  }

  @Override
  public boolean isWritable() {
    return flush != null;
  }

  @Override
  public Attributes attributes() {
    return context.attributes(FileType.FILE, permissions(), size);
  }

  private int permissions() {
    return isWritable() ? 6 : 4;
  }

  @Override
  public boolean keepsAttributes() {
    return false;
  }

  @Override
  public byte @Nullable [] xattr(byte[] name) throws IOException {
    return flush != null && Arrays.equals(name, FLUSH)
        ? flush.run().getBytes(StandardCharsets.US_ASCII)
        : context.access().get().list(name, FileType.FILE, permissions());
  }

  @Override
  public int maxBytesOf(byte[] xattr) {
    return flush != null && Arrays.equals(xattr, FLUSH) ? MAX_VERSION_BYTES : 0;
  }

  @Override
  public ByteSource open() throws IOException {
    return opener.get();
  }
}
