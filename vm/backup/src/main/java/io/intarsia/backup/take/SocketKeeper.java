package io.intarsia.backup.take;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.intarsia.backup.libvirt.OwnScope;
import io.intarsia.bytes.linux.LibC;
import io.intarsia.bytes.process.ProgramInput;
import io.intarsia.bytes.process.Programs;
import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps this process's connections to QEMU's NBD server open until QEMU closes them, even if this
 * process or its whole service is killed. Some QEMU builds, such as Debian 12's, abort with a
 * failed assertion in {@code nbd_blockdev_client_closed} when a client disconnects from a disk that
 * has an I/O thread.
 */
final class SocketKeeper implements Closeable {
  /**
   * Gets a socket as standard input. {@code yes} blocks until this process lets go. After that the
   * replies are drained, since QEMU cannot stop its server while it waits to send one.
   */
  private static final String SCRIPT =
      "trap '' HUP INT TERM; yes; until cat >/dev/null; do sleep 0.1; done";

  private static final MethodHandle CALL =
      Linker.nativeLinker()
          .downcallHandle(FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG));

  /** More than a {@code sockaddr_un}, whose path follows a 2-byte family. */
  private static final int ADDRESS_BYTES = 128;

  private final Path server;
  private final Map<Path, Process> keepers = new HashMap<>();

  SocketKeeper(Path server) {
    this.server = server;
  }

  /** Hands each new connection to a process. The JDK does not reveal a channel's descriptor. */
  void keepConnections() throws IOException {
    try (DirectoryStream<Path> descriptors = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
      for (Path link : descriptors) {
        int descriptor = Integer.parseInt(link.getFileName().toString());
        if (isConnection(descriptor) && !keepers.containsKey(Files.readSymbolicLink(link))) {
          keepers.put(Files.readSymbolicLink(link), start(descriptor));
        }
      }
    }
  }

  private boolean isConnection(int descriptor) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment address = arena.allocate(ADDRESS_BYTES);
      MemorySegment length = arena.allocateFrom(JAVA_INT, ADDRESS_BYTES - 1);
      return call(LibC.GETPEERNAME, descriptor, address.address(), length.address()) == 0
          && address.getString(2).equals(server.toString());
    }
  }

  /** A child process can only inherit the three standard descriptors. */
  private static synchronized Process start(int descriptor) throws IOException {
    int input = call(LibC.DUP, 0, 0, 0);
    if (input < 0 || call(LibC.DUP2, descriptor, 0, 0) < 0) {
      throw new IOException("cannot duplicate the NBD socket");
    }
    try {
      return Programs.start(
          ProgramInput.inherited(
                  OwnScope.of(List.of("setsid", "sh", "-c", SCRIPT, "intarsia-socket")))
              .redirectError(ProcessBuilder.Redirect.DISCARD));
    } finally {
      call(LibC.DUP2, input, 0, 0);
      call(LibC.CLOSE, input, 0, 0);
    }
  }

  private static int call(LibC function, long first, long second, long third) {
    try {
      return (int) CALL.invokeExact(function.address(), first, second, third);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("unexpected exception from a native call", e);
    }
  }

  @Override
  public void close() throws IOException {
    for (Process keeper : keepers.values()) {
      keeper.getInputStream().close();
    }
  }
}
