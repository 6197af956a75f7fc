package io.intarsia.fuse.kernel;

import io.intarsia.bytes.linux.LibC;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * C library calls. All share one handle of six integers, because creating a handle takes tens of
 * milliseconds; on x86-64 and AArch64 Linux, narrower or fewer arguments use the same registers.
 * Results are non-negative, or the negated error number. Not thread-safe.
 */
final class Native implements AutoCloseable {
  static final int ENODEV = 19;

  /** The process that served a mount has died. */
  static final int ENOTCONN = 107;

  private static final int O_CLOEXEC = 02000000;
  private static final ValueLayout.OfLong LONG = ValueLayout.JAVA_LONG;
  private static final MethodHandle CALL =
      Linker.nativeLinker()
          .downcallHandle(
              FunctionDescriptor.of(LONG, LONG, LONG, LONG, LONG, LONG, LONG),
              Linker.Option.captureCallState("errno"));

  private final Arena arena = Arena.ofShared();
  private final MemorySegment errno = arena.allocate(ValueLayout.JAVA_INT);

  /** Allocates memory that is freed on close. */
  MemorySegment allocate(long bytes) {
    return arena.allocate(bytes, Long.BYTES);
  }

  /** The address of a NUL-terminated copy of a string. */
  long text(String text) {
    return arena.allocateFrom(text, StandardCharsets.UTF_8).address();
  }

  /** The address of a null-terminated array of strings. */
  long texts(String... texts) {
    MemorySegment pointers = allocate(Long.BYTES * (texts.length + 1L));
    for (int i = 0; i < texts.length; i++) {
      pointers.setAtIndex(LONG, i, text(texts[i]));
    }
    return pointers.address();
  }

  long read(int descriptor, MemorySegment into) {
    return call(LibC.READ, descriptor, into.address(), into.byteSize());
  }

  long write(int descriptor, MemorySegment bytes, long length) {
    return call(LibC.WRITE, descriptor, bytes.address(), length);
  }

  /** Opens a file or directory that child processes do not inherit. */
  int openToRead(Path path) {
    return (int) call(LibC.OPEN, text(path.toString()), O_CLOEXEC);
  }

  void closeDescriptor(int descriptor) {
    call(LibC.CLOSE, descriptor);
  }

  /** Calls a function that returns {@code int} or {@code ssize_t}. */
  long call(LibC function, long... arguments) {
    long a = arguments.length > 0 ? arguments[0] : 0;
    long b = arguments.length > 1 ? arguments[1] : 0;
    long c = arguments.length > 2 ? arguments[2] : 0;
    long d = arguments.length > 3 ? arguments[3] : 0;
    long e = arguments.length > 4 ? arguments[4] : 0;
    long f = arguments.length > 5 ? arguments[5] : 0;
    try {
      long result = (long) CALL.invokeExact(function.address(), errno, a, b, c, d, e, f);
      return (int) result == -1 ? -errno.get(ValueLayout.JAVA_INT, 0) : result;
    } catch (RuntimeException | Error failure) {
      throw failure;
    } catch (Throwable failure) {
      throw new IllegalStateException("unexpected exception from a native call", failure);
    }
  }

  /** Calls a function, and throws if it fails. */
  int require(String what, LibC function, long... arguments) throws IOException {
    int result = (int) call(function, arguments);
    if (result < 0) {
      throw new IOException(what + ": " + message(-result));
    }
    return result;
  }

  /** The message for an error number. */
  String message(int error) {
    long text = call(LibC.STRERROR, error);
    return MemorySegment.ofAddress(text).reinterpret(1 << 10).getString(0);
  }

  @Override
  public void close() {
    arena.close();
  }
}
