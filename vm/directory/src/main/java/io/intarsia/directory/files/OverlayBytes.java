package io.intarsia.directory.files;

import io.intarsia.fuse.node.ErrnoException;
import io.intarsia.live.overlay.LayeredDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;

/** The overlay of a file that is backed by a content; the disk is larger than the file. */
record OverlayBytes(LayeredDisk disk, OverlaySize fileSize) implements OpenBytes {
  @Override
  public void read(long offset, ByteBuffer into) throws IOException {
    disk.read(offset, into);
    into.position(into.limit());
  }

  @Override
  public boolean write(long offset, ByteBuffer bytes) throws IOException {
    requireRoom(offset + bytes.remaining());
    disk.write(offset, bytes);
    bytes.position(bytes.limit());
    return true;
  }

  /** The capacity grows the next time the file is stored. */
  private void requireRoom(long end) throws ErrnoException {
    if (end > disk.size()) {
      throw new ErrnoException(ErrnoException.EFBIG);
    }
  }

  @Override
  public boolean zero(long offset, long length) throws IOException {
    disk.zero(offset, length);
    return true;
  }

  @Override
  public void truncate(long before, long size) throws IOException {
    requireRoom(size);
    if (size < before) {
      disk.zero(size, Math.min(before, disk.size()) - size);
      fileSize.shrink(size);
    } else {
      fileSize.grow(() -> size);
    }
  }

  @Override
  public void grown(LongSupplier size) {
    fileSize.grow(size);
  }

  @Override
  public long next(boolean data, long offset, long size) throws IOException {
    return Math.min(size, data ? disk.nextData(offset) : disk.nextHole(offset));
  }

  @Override
  public void sync() throws IOException {
    disk.flush();
  }

  @Override
  public void close() throws IOException {
    try (fileSize) {
      disk.close();
    }
  }
}
