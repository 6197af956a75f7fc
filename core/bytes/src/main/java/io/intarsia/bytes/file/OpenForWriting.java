package io.intarsia.bytes.file;

import io.intarsia.bytes.linux.Linux;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;

/**
 * Detects whether a file is open for writing, as far as Linux reveals it. The disk of a running VM
 * must not be treated as a consistent image.
 *
 * <ul>
 *   <li>a regular file of one's own: a read lease is refused while any process has it open for
 *       writing (this one included);
 *   <li>any file: the locks that QEMU takes on bytes 100 and up of an image that it may write;
 *   <li>a block device: it is mounted writable, or held by another user of the kernel.
 * </ul>
 */
public final class OpenForWriting {
  private static final int F_SETSIG = 10;
  private static final int F_OFD_GETLK = 36;
  private static final int F_OFD_SETLK = 37;
  private static final int F_SETLEASE = 1024;
  static final short F_RDLCK = 0;
  static final short F_WRLCK = 1;
  private static final short F_UNLCK = 2;

  /** Is ignored by default, unlike SIGIO, which would end the process. */
  private static final int SIGURG = 23;

  /** QEMU's {@code block/file-posix.c}: 100 plus the number of the permission that is held. */
  private static final int[] QEMU_WRITER_BYTES = {101, 103};

  /** The range of QEMU's locks for all held and all unshared permissions. */
  private static final int QEMU_FIRST_BYTE = 100;

  private static final int QEMU_BYTES = 200;

  private static final int FLOCK_BYTES = 32;

  private OpenForWriting() {}

  /**
   * Whether a writer is detected. Some go undetected on network file systems, for other users'
   * files and on unmounted devices.
   */
  public static boolean isOpenForWriting(Path path) throws IOException {
    boolean device = FileState.isBlockDevice(path);
    int descriptor = Linux.open(path, Linux.O_NONBLOCK);
    if (descriptor < 0) {
      throw Linux.failure("opening " + path, descriptor);
    }
    try {
      if (hasQemuWriter(descriptor)) {
        return true;
      }
      return device ? DeviceUse.isHeld(path) : leaseIsRefused(descriptor, F_RDLCK);
    } finally {
      Linux.close(descriptor);
    }
  }

  /** A lease that is granted is released at once. */
  static boolean leaseIsRefused(int descriptor, short type) {
    Linux.fcntl(descriptor, F_SETSIG, SIGURG);
    int result = Linux.fcntl(descriptor, F_SETLEASE, type);
    if (result == 0) {
      Linux.fcntl(descriptor, F_SETLEASE, F_UNLCK);
    }
    return result == -Linux.EAGAIN
        && HostFileSystem.hasMeaningfulLeases(Linux.fileSystemType(descriptor));
  }

  /** QEMU also locks the images that it only reads, such as backing files. */
  static boolean hasQemuLock(int descriptor) {
    return isLocked(descriptor, QEMU_FIRST_BYTE, QEMU_BYTES);
  }

  private static boolean hasQemuWriter(int descriptor) {
    for (int lockByte : QEMU_WRITER_BYTES) {
      if (isLocked(descriptor, lockByte, 1)) {
        return true;
      }
    }
    return false;
  }

  /** {@code struct flock}: type, whence, start (offset 8), length (16), process (24). */
  private static boolean isLocked(int descriptor, long offset, long length) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment lock = lock(arena, offset, length);
      int result = Linux.fcntl(descriptor, F_OFD_GETLK, lock.address());
      return result == 0 && lock.get(ValueLayout.JAVA_SHORT, 0) != F_UNLCK;
    }
  }

  /** Takes QEMU's image locks until the descriptor is closed; false if another program has one. */
  static boolean lock(int descriptor) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment lock = lock(arena, QEMU_FIRST_BYTE, QEMU_BYTES);
      int result = Linux.fcntl(descriptor, F_OFD_SETLK, lock.address());
      return result != -Linux.EAGAIN && result != -Linux.EACCES;
    }
  }

  private static MemorySegment lock(Arena arena, long offset, long length) {
    MemorySegment lock = arena.allocate(FLOCK_BYTES, Long.BYTES);
    lock.set(ValueLayout.JAVA_SHORT, 0, F_WRLCK);
    lock.set(ValueLayout.JAVA_LONG, 8, offset);
    lock.set(ValueLayout.JAVA_LONG, 16, length);
    return lock;
  }
}
