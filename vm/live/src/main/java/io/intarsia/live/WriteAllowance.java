package io.intarsia.live;

import io.intarsia.store.CommitReserve;
import java.nio.file.FileSystemException;
import java.nio.file.Path;

/** Keeps VMs from taking the last space on a cluster's host, which commits need. Thread-safe. */
final class WriteAllowance {
  /** The free space is checked again after this many bytes. */
  private static final long UNCHECKED_BYTES = 1 << 20;

  /** A write can take a block more at each end. */
  private static final int OVERHEAD_BYTES = 8 << 10;

  private final Path directory;
  private long leftBytes;

  WriteAllowance(Path directory) {
    this.directory = directory;
  }

  /** The space that VMs may still take on a directory's disk; may be negative. */
  static long freeBytes(Path directory) {
    long usableBytes = directory.toFile().getUsableSpace();
    boolean isUnknown = usableBytes == 0 && directory.toFile().getTotalSpace() == 0;
    return isUnknown ? Long.MAX_VALUE : usableBytes - CommitReserve.BYTES;
  }

  /** Fails like a full disk unless there is room for a write. */
  synchronized void take(int length) throws FileSystemException {
    long bytes = (long) length + OVERHEAD_BYTES;
    if (leftBytes < bytes) {
      long freeBytes = freeBytes(directory);
      if (freeBytes < bytes) {
        throw new FileSystemException(
            directory.toString(),
            null,
            "No space left on device (commit this host's live images, or free other space on"
                + " that disk; then resume any paused VMs)");
      }
      leftBytes = Math.clamp(freeBytes, bytes, bytes + UNCHECKED_BYTES);
    }
    leftBytes -= bytes;
  }
}
