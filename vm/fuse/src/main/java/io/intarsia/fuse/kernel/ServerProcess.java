package io.intarsia.fuse.kernel;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.linux.LibC;
import io.intarsia.bytes.linux.Linux;
import io.intarsia.bytes.process.Programs;
import io.intarsia.bytes.work.Waits;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/** Prepares the process that serves a mount. */
public final class ServerProcess {
  private static final Path COMMAND_LINE = Path.of("/proc/self/cmdline");
  private static final int SET_IO_FLUSHER = 57;
  private static final int GET_IO_FLUSHER = 58;
  private static final int O_RDWR = 2;
  private static final int LOCK_SH = 1;
  private static final int LOCK_NB = 4;
  private static final Duration EXIT_POLL_INTERVAL = Duration.ofMillis(50);

  private ServerProcess() {}

  /**
   * Marks this thread and its child processes as I/O flushers, so that they never wait for memory
   * that only they can free. Returns false if already set or not permitted.
   */
  public static boolean servesDisks() {
    try (Native system = new Native()) {
      return system.call(LibC.PRCTL, GET_IO_FLUSHER) == 0
          && system.call(LibC.PRCTL, SET_IO_FLUSHER, 1) == 0;
    }
  }

  /** Marks all threads, including the JVM's own, by re-executing the process once. */
  public static void becomeServer() throws IOException {
    if (servesDisks()) {
      reexec();
    }
  }

  /** Starts a process that does not inherit the I/O flusher flag. */
  public static Process startOrdinary(ProcessBuilder builder) throws IOException {
    try (Native system = new Native()) {
      boolean serves = system.call(LibC.PRCTL, GET_IO_FLUSHER) > 0;
      system.call(LibC.PRCTL, SET_IO_FLUSHER, 0);
      try {
        return Programs.start(builder);
      } finally {
        system.call(LibC.PRCTL, SET_IO_FLUSHER, serves ? 1 : 0);
      }
    }
  }

  /** Replaces this process by the same command; returns only if that fails. */
  private static void reexec() throws IOException {
    DebugLog.event("restarting as an I/O flusher");
    byte[] arguments = Files.readAllBytes(COMMAND_LINE);
    try (Native system = new Native()) {
      MemorySegment text = system.allocate(arguments.length);
      MemorySegment.copy(arguments, 0, text, ValueLayout.JAVA_BYTE, 0, arguments.length);
      MemorySegment pointers = system.allocate((arguments.length + 1L) * Long.BYTES);
      int count = 0;
      for (int i = 0; i < arguments.length; i++) {
        if (i == 0 || arguments[i - 1] == 0) {
          pointers.setAtIndex(ValueLayout.JAVA_LONG, count++, text.address() + i);
        }
      }
      system.require(
          "cannot restart the program",
          LibC.EXECV,
          system.text("/proc/self/exe"),
          pointers.address());
    }
  }

  /**
   * Locks a directory that is about to be mounted on, until this process exits. {@link #awaitExit}
   * and the packages' umount helper wait for that lock. If locking fails, they merely do not wait.
   */
  public static void lockUntilExit(Path mountPoint) {
    try (Native system = new Native()) {
      system.call(LibC.FLOCK, system.openToRead(mountPoint), LOCK_SH | LOCK_NB);
    }
  }

  /** Waits for the process of a former mount to close its store; false if it takes too long. */
  public static boolean awaitExit(Path mountPoint, Duration limit) throws IOException {
    int descriptor = Linux.open(mountPoint, 0);
    try {
      for (long i = 0; Linux.tryFlock(descriptor) == -Linux.EAGAIN; i++) {
        if (i >= limit.dividedBy(EXIT_POLL_INTERVAL)) {
          return false;
        }
        Waits.await("the mount process", () -> Thread.sleep(EXIT_POLL_INTERVAL));
      }
      return true;
    } finally {
      Linux.close(descriptor);
    }
  }

  /** Detaches from the terminal. Keeps standard error only if it is a file: a pipe would hang. */
  public static void detach() throws IOException {
    try (Native system = new Native()) {
      system.call(LibC.SETSID);
      int devNull = system.require("/dev/null", LibC.OPEN, system.text("/dev/null"), O_RDWR);
      int last = Files.isRegularFile(Path.of("/proc/self/fd/2")) ? 1 : 2;
      for (int descriptor = 0; descriptor <= last; descriptor++) {
        system.call(LibC.DUP2, devNull, descriptor);
      }
      system.closeDescriptor(devNull);
    }
  }
}
