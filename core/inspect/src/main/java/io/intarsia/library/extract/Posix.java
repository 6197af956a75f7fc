package io.intarsia.library.extract;

import static io.intarsia.bytes.linux.LinuxAbi.O_DIRECTORY;
import static io.intarsia.bytes.linux.LinuxAbi.O_NOFOLLOW;

import io.intarsia.bytes.linux.LibC;
import io.intarsia.bytes.linux.LinuxAbi;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The C library functions that create files relative to an open directory. They share one method
 * handle with five integer arguments, because creating a handle takes tens of milliseconds. On
 * x86-64 and AArch64 Linux, narrower and fewer arguments use the same registers.
 *
 * <p>A negative result is the negated error number. Names are byte arrays without NUL bytes. Not
 * thread-safe.
 */
final class Posix implements AutoCloseable {
  static final int EPERM = 1;
  static final int EEXIST = 17;
  static final int ENOTDIR = 20;
  static final int EISDIR = 21;
  static final int EINVAL = 22;
  static final int ENOENT = 2;
  static final int EFBIG = 27;
  static final int ENAMETOOLONG = 36;
  static final int ENOTEMPTY = 39;
  static final int EILSEQ = 84;

  static final int S_IFIFO = 0010000;
  static final int S_IFCHR = 0020000;
  static final int S_IFBLK = 0060000;

  /** The longest piece that {@link #write} takes. */
  static final int MAX_WRITE = 1 << 20;

  private static final int O_WRONLY = 1;
  private static final int O_CREAT = 0x40;
  private static final int O_EXCL = 0x80;
  private static final int O_CLOEXEC = 0x80000;
  private static final int O_PATH = 0x200000;
  private static final int AT_FDCWD = -100;
  private static final int AT_SYMLINK_NOFOLLOW = 0x100;
  private static final int AT_REMOVEDIR = 0x200;
  private static final long UTIME_OMIT = (1L << 30) - 2;
  private static final int PRIVATE_FILE = 0600;
  private static final int PRIVATE_DIRECTORY = 0700;

  private static final MethodHandle CALL =
      Linker.nativeLinker()
          .downcallHandle(
              FunctionDescriptor.of(
                  ValueLayout.JAVA_LONG,
                  ValueLayout.JAVA_LONG,
                  ValueLayout.JAVA_LONG,
                  ValueLayout.JAVA_LONG,
                  ValueLayout.JAVA_LONG,
                  ValueLayout.JAVA_LONG),
              Linker.Option.captureCallState("errno"));

  private final Arena arena = Arena.ofConfined();
  private final MemorySegment errno = arena.allocate(ValueLayout.JAVA_INT);
  private final MemorySegment times = arena.allocate(4L * Long.BYTES, Long.BYTES);
  private final MemorySegment data = arena.allocate(MAX_WRITE);

  /** Opens a directory by a path of this machine, following symbolic links. */
  int openHostDirectory(byte[] path) {
    return openat(AT_FDCWD, path, O_DIRECTORY, 0);
  }

  /** Opens a directory to create files in. */
  int openDirectory(int directory, byte[] name) {
    return openat(directory, name, O_DIRECTORY | O_NOFOLLOW, 0);
  }

  /** Opens any file type with {@code O_PATH}, for use only as a reference. */
  int openPath(int directory, byte[] name, boolean mustBeDirectory) {
    return openat(directory, name, O_PATH | O_NOFOLLOW | (mustBeDirectory ? O_DIRECTORY : 0), 0);
  }

  /** Creates a file that only its owner can read; fails when anything has that name. */
  int createFile(int directory, byte[] name) {
    return openat(directory, name, O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW, PRIVATE_FILE);
  }

  private int openat(int directory, byte[] path, int flags, int mode) {
    return (int) call(LibC.OPENAT, directory, path, flags | O_CLOEXEC, mode);
  }

  void close(int descriptor) {
    call(LibC.CLOSE, descriptor);
  }

  /** Creates a directory that only its owner can enter. */
  int makeDirectory(int directory, byte[] name) {
    return (int) call(LibC.MKDIRAT, directory, name, PRIVATE_DIRECTORY);
  }

  int makeSymlink(int directory, byte[] name, byte[] target) {
    return (int) call(LibC.SYMLINKAT, target, directory, name);
  }

  /** Gives an existing file a second name; a symbolic link is linked, not followed. */
  int makeLink(int oldDirectory, byte[] oldName, int directory, byte[] name) {
    return (int) call(LibC.LINKAT, oldDirectory, oldName, directory, name, 0);
  }

  /** Creates a private device or FIFO; the type is one of the S_IF constants. */
  int makeNode(int directory, byte[] name, int type, int major, int minor) {
    long device =
        (major & 0xFFFL) << 8
            | (major & 0xFFFF_F000L) << 32
            | (minor & 0xFFL)
            | (minor & 0xFFFF_FF00L) << 12;
    // The C library exports mknodat only since 2.33. The kernel would truncate a wider number.
    return device >>> Integer.SIZE != 0
        ? -EINVAL
        : (int)
            call(LibC.SYSCALL, LinuxAbi.SYS_MKNODAT, directory, name, type | PRIVATE_FILE, device);
  }

  int unlink(int directory, byte[] name) {
    return (int) call(LibC.UNLINKAT, directory, name, 0);
  }

  int removeDirectory(int directory, byte[] name) {
    return (int) call(LibC.UNLINKAT, directory, name, AT_REMOVEDIR);
  }

  /** Gives a file another name in its directory, in place of what has that name. */
  int rename(int directory, byte[] oldName, byte[] newName) {
    return (int) call(LibC.RENAMEAT, directory, oldName, directory, newName);
  }

  int changeOwner(int descriptor, long uid, long gid) {
    return (int) call(LibC.FCHOWN, descriptor, uid, gid);
  }

  int changeOwner(int directory, byte[] name, long uid, long gid) {
    return (int) call(LibC.FCHOWNAT, directory, name, uid, gid, AT_SYMLINK_NOFOLLOW);
  }

  int changeMode(int descriptor, int mode) {
    return (int) call(LibC.FCHMOD, descriptor, mode);
  }

  /** Does not follow a symbolic link. Before glibc 2.32, {@code fchmodat} rejects that flag. */
  int changeMode(int directory, byte[] name, int mode) {
    int file = openPath(directory, name, false);
    if (file < 0) {
      return file;
    }
    try {
      byte[] path = ("/proc/self/fd/" + file).getBytes(StandardCharsets.US_ASCII);
      return (int) call(LibC.CHMOD, path, mode);
    } finally {
      close(file);
    }
  }

  /** Sets the modification time without changing the access time. */
  int changeTime(int descriptor, long seconds, int nanos) {
    return (int) call(LibC.FUTIMENS, descriptor, times(seconds, nanos));
  }

  int changeTime(int directory, byte[] name, long seconds, int nanos) {
    return (int) call(LibC.UTIMENSAT, directory, name, times(seconds, nanos), AT_SYMLINK_NOFOLLOW);
  }

  int setAttribute(int descriptor, byte[] attribute, byte[] value) {
    return (int) call(LibC.FSETXATTR, descriptor, attribute, value, value.length, 0);
  }

  /** Sets an attribute of what a path of this machine leads to, its last name not followed. */
  int setAttribute(byte[] path, byte[] attribute, byte[] value) {
    return (int) call(LibC.LSETXATTR, path, attribute, value, value.length, 0);
  }

  /** Writes up to {@link #MAX_WRITE} bytes, and returns how many were written. */
  int write(int descriptor, byte[] bytes, int from, int length, long offset) {
    MemorySegment.copy(bytes, from, data, ValueLayout.JAVA_BYTE, 0, length);
    return (int) call(LibC.PWRITE, descriptor, data.address(), length, offset);
  }

  int truncate(int descriptor, long size) {
    return (int) call(LibC.FTRUNCATE, descriptor, size);
  }

  /** Waits until a file or directory is on the disk. */
  int sync(int descriptor) {
    return (int) call(LibC.FSYNC, descriptor);
  }

  /** The message for an error number. */
  String message(int error) {
    long text = call(LibC.STRERROR, error);
    return text <= 0
        ? "error " + error
        : MemorySegment.ofAddress(text).reinterpret(1 << 10).getString(0);
  }

  private long times(long seconds, int nanos) {
    times.setAtIndex(ValueLayout.JAVA_LONG, 1, UTIME_OMIT);
    times.setAtIndex(ValueLayout.JAVA_LONG, 2, seconds);
    times.setAtIndex(ValueLayout.JAVA_LONG, 3, nanos);
    return times.address();
  }

  /**
   * Takes numbers, and byte arrays that are passed as C strings. The failure of a function that
   * returns {@code int} is -1 in the lower half of the register.
   */
  private long call(LibC function, Object... arguments) {
    try (Arena call = Arena.ofConfined()) {
      long[] words = new long[5];
      for (int i = 0; i < arguments.length; i++) {
        words[i] =
            arguments[i] instanceof byte[] bytes
                ? call.allocateFrom(ValueLayout.JAVA_BYTE, Arrays.copyOf(bytes, bytes.length + 1))
                    .address()
                : ((Number) arguments[i]).longValue();
      }
      long result =
          (long)
              CALL.invokeExact(
                  function.address(), errno, words[0], words[1], words[2], words[3], words[4]);
      return (int) result == -1 ? -errno.get(ValueLayout.JAVA_INT, 0) : result;
    } catch (RuntimeException | Error failure) {
      throw failure;
    } catch (Throwable failure) {
      throw new IllegalStateException("unexpected exception from a native call", failure);
    }
  }

  @Override
  public void close() {
    arena.close();
  }
}
