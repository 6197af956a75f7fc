package io.intarsia.fuse.kernel;

import static java.util.stream.Collectors.joining;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.linux.LibC;
import io.intarsia.bytes.process.ProgramOutput;
import io.intarsia.bytes.process.Programs;
import io.intarsia.library.host.HostPackage;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * Mounts without root through {@code fusermount3}, which returns the open device over a socket. It
 * is spawned directly, because the JDK's child processes inherit no descriptors.
 */
record Fusermount(Native system) {
  private static final String PROGRAM = "fusermount3";

  /** Where the program finds its end of the socket. */
  private static final int SOCKET = 3;

  private static final int STANDARD_ERROR = 2;
  private static final int CLOSE_ON_EXEC = 02000000;
  private static final int AF_UNIX = 1;
  private static final int SOCK_STREAM = 1;
  private static final int MAX_FILE_ACTIONS = 256;
  private static final int MAX_MESSAGE = 4096;
  private static final int ENOENT = 2;

  /** Returns the open device. */
  static int mount(Native system, Path directory, Mount.Options options) throws IOException {
    return new Fusermount(system).mount(directory, options);
  }

  private int mount(Path directory, Mount.Options options) throws IOException {
    int[] socket = pair(LibC.SOCKETPAIR, AF_UNIX, SOCK_STREAM | CLOSE_ON_EXEC, 0);
    int[] errors = pair(LibC.PIPE2, CLOSE_ON_EXEC);
    String mountOptions =
        "subtype=intarsia,fsname="
            + options.source()
            + options.flags().stream().map(flag -> "," + flag.option()).collect(joining())
            + Mount.commonOptions(options);
    try {
      int process =
          start(socket[0], errors[1], PROGRAM, "-o", mountOptions, "--", directory.toString());
      system.closeDescriptor(errors[1]);
      String message = text(errors[0]);
      MemorySegment status = system.allocate(Integer.BYTES);
      system.require(PROGRAM, LibC.WAITPID, process, status.address(), 0);
      DebugLog.event("fusermount3 exited with wait status {}", status.get(ValueLayout.JAVA_INT, 0));
      if (status.get(ValueLayout.JAVA_INT, 0) != 0) {
        throw new IOException(message.isEmpty() ? PROGRAM + " failed" : message);
      }
      return receive(socket[1]);
    } finally {
      system.closeDescriptor(errors[0]);
      system.closeDescriptor(socket[0]);
      system.closeDescriptor(socket[1]);
    }
  }

  static void unmount(Path directory, boolean lazy) throws IOException {
    Process process =
        Programs.start(
            new ProcessBuilder(PROGRAM, lazy ? "-uz" : "-u", "--", directory.toString())
                .redirectErrorStream(true));
    String message = ProgramOutput.text(process).strip();
    try {
      if (process.waitFor() != 0) {
        throw new IOException(message.isEmpty() ? PROGRAM + " failed" : message);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException();
    }
  }

  /** Calls {@code pipe2} or {@code socketpair}, and returns the two descriptors. */
  private int[] pair(LibC function, long... arguments) throws IOException {
    MemorySegment descriptors = system.allocate(2L * Integer.BYTES);
    long address = descriptors.address();
    system.require(
        function.symbol(),
        function,
        arguments.length == 1
            ? new long[] {address, arguments[0]}
            : new long[] {arguments[0], arguments[1], arguments[2], address});
    return descriptors.toArray(ValueLayout.JAVA_INT);
  }

  private int start(int socket, int errors, String... words) throws IOException {
    MemorySegment actions = system.allocate(MAX_FILE_ACTIONS);
    system.call(LibC.POSIX_SPAWN_FILE_ACTIONS_INIT, actions.address());
    LibC duplicate = LibC.POSIX_SPAWN_FILE_ACTIONS_ADDDUP2;
    system.call(duplicate, actions.address(), errors, STANDARD_ERROR);
    system.call(duplicate, actions.address(), socket, SOCKET);
    MemorySegment process = system.allocate(Integer.BYTES);
    long error =
        system.call(
            LibC.POSIX_SPAWNP,
            process.address(),
            system.text(words[0]),
            actions.address(),
            0,
            system.texts(words),
            system.texts("_FUSE_COMMFD=" + SOCKET, "LC_ALL=C"));
    system.call(LibC.POSIX_SPAWN_FILE_ACTIONS_DESTROY, actions.address());
    if (error != 0) {
      throw new IOException(
          (int) error == ENOENT
              ? PROGRAM
                  + " was not found, and only root can mount without it: "
                  + HostPackage.FUSE.advice()
              : PROGRAM + ": " + system.message((int) error));
    }
    return process.get(ValueLayout.JAVA_INT, 0);
  }

  private String text(int descriptor) {
    MemorySegment buffer = system.allocate(MAX_MESSAGE);
    StringBuilder text = new StringBuilder();
    for (long length = system.read(descriptor, buffer);
        length > 0;
        length = system.read(descriptor, buffer)) {
      byte[] bytes = buffer.asSlice(0, length).toArray(ValueLayout.JAVA_BYTE);
      text.append(new String(bytes, StandardCharsets.UTF_8));
    }
    return text.toString().strip();
  }

  /** Receives a descriptor through {@code SCM_RIGHTS}, in a message with one byte of data. */
  private int receive(int socket) throws IOException {
    MemorySegment data = system.allocate(Long.BYTES);
    MemorySegment iovec = system.allocate(2L * Long.BYTES);
    iovec.setAtIndex(ValueLayout.JAVA_LONG, 0, data.address());
    iovec.setAtIndex(ValueLayout.JAVA_LONG, 1, 1);
    MemorySegment control = system.allocate(3L * Long.BYTES);
    MemorySegment message = system.allocate(7L * Long.BYTES);
    message.setAtIndex(ValueLayout.JAVA_LONG, 2, iovec.address());
    message.setAtIndex(ValueLayout.JAVA_LONG, 3, 1);
    message.setAtIndex(ValueLayout.JAVA_LONG, 4, control.address());
    message.setAtIndex(ValueLayout.JAVA_LONG, 5, control.byteSize());
    system.require(PROGRAM, LibC.RECVMSG, socket, message.address(), 0x40000000);
    if (message.getAtIndex(ValueLayout.JAVA_LONG, 5) == 0) {
      throw new IOException(PROGRAM + " did not return a FUSE device");
    }
    return control.get(ValueLayout.JAVA_INT, 2L * Long.BYTES);
  }
}
