package io.intarsia.boot.qemu;

import io.intarsia.bytes.ForwardingSource;
import io.intarsia.bytes.WritableDisk;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Shows the guest different bytes within one sector of a disk, without storing them. The patch
 * lasts until the guest overwrites that sector.
 */
final class PatchedDisk extends ForwardingSource implements WritableDisk {
  private final WritableDisk disk;
  private final long patchOffset;
  private final byte[] patch;
  private final AtomicBoolean overwritten;

  /** {@code overwritten} must outlive this object, which serves only one connection. */
  PatchedDisk(WritableDisk disk, long patchOffset, byte[] patch, AtomicBoolean overwritten) {
    super(disk);
    this.overwritten = overwritten;
    this.disk = disk;
    this.patchOffset = patchOffset;
    this.patch = patch.clone();
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    disk.read(offset, target, targetOffset, length);
    if (overlaps(offset, length) && !overwritten.get()) {
      long start = Math.max(offset, patchOffset);
      long end = Math.min(offset + length, patchOffset + patch.length);
      System.arraycopy(
          patch,
          (int) (start - patchOffset),
          target,
          targetOffset + (int) (start - offset),
          (int) (end - start));
    }
  }

  @Override
  public void write(long offset, byte[] source, int sourceOffset, int length) throws IOException {
    dropPatchIn(offset, length);
    disk.write(offset, source, sourceOffset, length);
  }

  @Override
  public void zero(long offset, long length) throws IOException {
    dropPatchIn(offset, length);
    disk.zero(offset, length);
  }

  private void dropPatchIn(long offset, long length) {
    if (overlaps(offset, length)) {
      overwritten.set(true);
    }
  }

  private boolean overlaps(long offset, long length) {
    return offset < patchOffset + patch.length && patchOffset < offset + length;
  }

  @Override
  public void flush() throws IOException {
    disk.flush();
  }
}
