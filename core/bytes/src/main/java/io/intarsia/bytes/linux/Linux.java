package io.intarsia.bytes.linux;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.lang.ref.Reference;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.Arrays;

/**
 * C library calls that the JDK lacks. All share one {@code long f(long, long, long, long)} handle,
 * because creating a handle takes tens of milliseconds. On x86-64 and AArch64 Linux, narrower and
 * variadic arguments use the same registers, and extra ones are ignored.
 *
 * <p>Results are non-negative, or the negated error number.
 */
public final class Linux {
  static final int ENOENT = 2;
  public static final int EINTR = 4;
  public static final int EIO = 5;
  public static final int ENXIO = 6;
  public static final int EAGAIN = 11;
  public static final int EACCES = 13;
  public static final int EBUSY = 16;
  public static final int EINVAL = 22;
  static final int EMFILE = 24;
  static final int EFBIG = 27;
  static final int ENOSPC = 28;
  static final int EROFS = 30;
  static final int EPIPE = 32;
  public static final int ENOSYS = 38;
  public static final int EOPNOTSUPP = 95;
  static final int EDQUOT = 122;

  static final int O_RDONLY = 0;
  public static final int O_RDWR = 2;
  public static final int O_EXCL = 0x80;
  public static final int O_NONBLOCK = 0x800;
  static final int O_CLOEXEC = 0x80000;

  public static final int SEEK_END = 2;
  public static final int SEEK_DATA = 3;
  public static final int SEEK_HOLE = 4;

  private static final int FALLOC_FL_KEEP_SIZE = 1;
  private static final int FALLOC_FL_PUNCH_HOLE = 2;
  private static final int SYNC_FILE_RANGE_WRITE = 2;
  private static final int POSIX_FADV_WILLNEED = 3;
  private static final int POSIX_FADV_DONTNEED = 4;
  private static final int PRIO_PROCESS = 0;
  private static final int LOCK_EX = 2;
  private static final int LOCK_NB = 4;

  private static final FunctionDescriptor SHAPE =
      FunctionDescriptor.of(
          ValueLayout.JAVA_LONG,
          ValueLayout.JAVA_LONG,
          ValueLayout.JAVA_LONG,
          ValueLayout.JAVA_LONG,
          ValueLayout.JAVA_LONG);
  private static final MethodHandle CALL =
      Linker.nativeLinker().downcallHandle(SHAPE, Linker.Option.captureCallState("errno"));

  /** More than {@code struct statfs} has. */
  private static final int STATFS_BYTES = 256;

  private static final int STATFS_FILES = 40;
  private static final int STATFS_FREE_FILES = 48;

  private static final int MAX_TEXT_BYTES = 1 << 10;

  private Linux() {}

  /** Makes the first call, which takes tens of milliseconds. */
  public static void load() {
    lseek(-1, 0, SEEK_DATA);
  }

  /** Opens a file, read only unless the flags say otherwise. */
  public static int open(Path path, int flags) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment name = arena.allocateFrom(ValueLayout.JAVA_BYTE, pathBytes(path));
      return (int) call(LibC.OPEN, name.address(), O_RDONLY | O_CLOEXEC | flags, 0, 0, true);
    }
  }

  public static int geteuid() {
    return (int) call(LibC.GETEUID, 0, 0, 0, 0, true);
  }

  public static void close(int descriptor) {
    call(LibC.CLOSE, descriptor, 0, 0, 0, true);
  }

  public static long lseek(int descriptor, long offset, int whence) {
    return call(LibC.LSEEK, descriptor, offset, whence, 0, false);
  }

  /** {@code argument} is an integer or an address, as the command wants it. */
  public static int fcntl(int descriptor, int command, long argument) {
    return (int) call(LibC.FCNTL, descriptor, command, argument, 0, true);
  }

  /** Reads up to {@code length} bytes; 0 at the end of the file. */
  public static long pread(int descriptor, MemorySegment target, long length, long offset) {
    try {
      return call(LibC.PREAD, descriptor, target.address(), length, offset, false);
    } finally {
      Reference.reachabilityFence(target);
    }
  }

  /** Writes up to {@code length} bytes. */
  public static long pwrite(int descriptor, MemorySegment source, long length, long offset) {
    try {
      return call(LibC.PWRITE, descriptor, source.address(), length, offset, false);
    } finally {
      Reference.reachabilityFence(source);
    }
  }

  /** Takes an exclusive {@code flock} without waiting. */
  public static int tryFlock(int descriptor) {
    return (int) call(LibC.FLOCK, descriptor, LOCK_EX | LOCK_NB, 0, 0, true);
  }

  public static int fdatasync(int descriptor) {
    return (int) call(LibC.FDATASYNC, descriptor, 0, 0, 0, true);
  }

  public static int syncfs(int descriptor) {
    return (int) call(LibC.SYNCFS, descriptor, 0, 0, 0, true);
  }

  /** Starts to write a range's dirty pages, and neither waits for them nor consumes an error. */
  public static void startWriteback(int descriptor, long offset, long length) {
    call(LibC.SYNC_FILE_RANGE, descriptor, offset, length, SYNC_FILE_RANGE_WRITE, true);
  }

  /** Starts to read a range into the page cache. */
  public static void willNeed(int descriptor, long offset, long length) {
    call(LibC.POSIX_FADVISE, descriptor, offset, length, POSIX_FADV_WILLNEED, true);
  }

  /** Drops a file's clean pages from the page cache. */
  public static void dropFromCache(int descriptor) {
    call(LibC.POSIX_FADVISE, descriptor, 0, 0, POSIX_FADV_DONTNEED, true);
  }

  /** Linux applies the value to the calling thread only. */
  static void setNice(int value) {
    call(LibC.SETPRIORITY, PRIO_PROCESS, 0, value, 0, true);
  }

  /** Makes a hole in a file, whose length stays. */
  public static int punchHole(int descriptor, long offset, long length) {
    int mode = FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE;
    return (int) call(LibC.FALLOCATE, descriptor, mode, offset, length, true);
  }

  /** The type of the file system that holds a file, from {@code linux/magic.h}; 0 if unknown. */
  public static int fileSystemType(int descriptor) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment status = arena.allocate(STATFS_BYTES, Long.BYTES);
      long result = call(LibC.FSTATFS, descriptor, status.address(), 0, 0, true);
      return result < 0 ? 0 : (int) status.get(ValueLayout.JAVA_LONG, 0);
    }
  }

  /** The free inodes of the file system that holds a file; -1 if unknown or unlimited. */
  public static long freeInodes(int descriptor) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment status = arena.allocate(STATFS_BYTES, Long.BYTES);
      long result = call(LibC.FSTATFS, descriptor, status.address(), 0, 0, true);
      return result < 0 || status.get(ValueLayout.JAVA_LONG, STATFS_FILES) == 0
          ? -1
          : status.get(ValueLayout.JAVA_LONG, STATFS_FREE_FILES);
    }
  }

  /** The C library's text for an error in the process's language, decoded as the JDK does. */
  @SuppressWarnings("restricted")
  public static String strerror(int number) {
    long address = call(LibC.STRERROR, number, 0, 0, 0, false);
    MemorySegment text = MemorySegment.ofAddress(address).reinterpret(MAX_TEXT_BYTES);
    int length = 0;
    while (text.get(ValueLayout.JAVA_BYTE, length) != 0) {
      length++;
    }
    return new String(
        text.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE),
        Charset.forName(System.getProperty("sun.jnu.encoding"), StandardCharsets.UTF_8));
  }

  /** The exception for a negative result. */
  public static IOException failure(String what, long result) {
    return new IOException(what + ": error " + -result + " from the operating system");
  }

  /** Describes common errors in words. */
  public static FileSystemException failure(Path path, long result) {
    String reason =
        switch ((int) -result) {
          case ENOENT -> "No such file or directory";
          case EIO -> "Input/output error";
          case EACCES -> "Permission denied";
          case EMFILE -> "Too many open files";
          case EFBIG -> "File too large";
          case ENOSPC -> "No space left on device";
          case EROFS -> "Read-only file system";
          case EDQUOT -> "Disk quota exceeded";
          default -> "error " + -result + " from the operating system";
        };
    return new FileSystemException(path.toString(), null, reason);
  }

  /** A function that returns {@code int} leaves the upper half of the register undefined. */
  static long call(LibC function, long a, long b, long c, long d, boolean returnsInt) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment errno = arena.allocate(ValueLayout.JAVA_INT);
      long result = (long) CALL.invokeExact(function.address(), errno, a, b, c, d);
      result = returnsInt ? (int) result : result;
      return result == -1 ? -errno.get(ValueLayout.JAVA_INT, 0) : result;
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("unexpected exception from a native call", e);
    }
  }

  /**
   * The name as the kernel has it, ending in a zero byte. The URI form keeps the bytes of names
   * that the locale's charset cannot express.
   */
  private static byte[] pathBytes(Path path) {
    byte[] uri = path.toUri().getRawPath().getBytes(StandardCharsets.UTF_8);
    byte[] name = new byte[uri.length + 1];
    int length = 0;
    for (int i = 0; i < uri.length; i++) {
      byte b = uri[i];
      if (b == '%') {
        b = (byte) (Character.digit(uri[i + 1], 16) << 4 | Character.digit(uri[i + 2], 16));
        i += 2;
      }
      name[length++] = b;
    }
    return length + 1 == name.length ? name : Arrays.copyOf(name, length + 1);
  }
}
