package io.intarsia.bytes.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.SocketChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the process at the other end of a local connection. */
public final class SocketPeers {
  private static final int SOL_SOCKET = 1;
  private static final int SO_LINGER = 13;
  private static final int SO_PEERCRED = 17;

  /** A linger time that no other socket has. It matters only while a socket is being closed. */
  private static final int MARK_SECONDS = 54_321;

  /** A listing of the TCP sockets can skip one while others are being closed. */
  private static final int LISTINGS = 3;

  private static final int INODE_COLUMN = 9;

  private static final MethodHandle GETSOCKOPT =
      Linker.nativeLinker()
          .downcallHandle(
              LibC.GETSOCKOPT.address(),
              FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, ADDRESS));

  private SocketPeers() {}

  /** Returns 0 if the peer is on another host, or hidden from this process. */
  public static long pid(SocketChannel channel) throws IOException {
    if (!(channel.getRemoteAddress() instanceof InetSocketAddress peer)) {
      return unixPeer(channel);
    }
    for (int i = 0; i < LISTINGS && peer.getAddress().isLoopbackAddress(); i++) {
      Path socket = tcpSocket(peer, (InetSocketAddress) channel.getLocalAddress());
      if (socket != null) {
        return holder(socket);
      }
    }
    return 0;
  }

  private static long unixPeer(SocketChannel channel) throws IOException {
    return option(descriptor(channel), SO_PEERCRED)[0];
  }

  /** The JDK does not reveal it, so the socket is marked and searched for. -1 if not found. */
  static synchronized int descriptor(SocketChannel channel) throws IOException {
    channel.setOption(StandardSocketOptions.SO_LINGER, MARK_SECONDS);
    try (DirectoryStream<Path> links = Files.newDirectoryStream(Path.of("/proc/self/fd"))) {
      for (Path link : links) {
        int descriptor = Integer.parseInt(String.valueOf(link.getFileName()));
        int[] linger = option(descriptor, SO_LINGER);
        if (linger[0] != 0 && linger[1] == MARK_SECONDS) {
          return descriptor;
        }
      }
      return -1;
    } finally {
      channel.setOption(StandardSocketOptions.SO_LINGER, -1);
    }
  }

  /** The fields of a {@code struct linger} or {@code struct ucred}; zeros if it is no socket. */
  private static int[] option(int descriptor, int name) {
    try (Arena arena = Arena.ofConfined()) {
      MemorySegment value = arena.allocate(JAVA_INT, 3);
      MemorySegment length = arena.allocateFrom(JAVA_INT, (int) value.byteSize());
      int _ = (int) GETSOCKOPT.invokeExact(descriptor, SOL_SOCKET, name, value, length);
      return value.toArray(JAVA_INT);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("unexpected exception from a native call", e);
    }
  }

  /** The target of that socket's links in /proc. An IPv6 socket may have mapped IPv4 addresses. */
  private static @Nullable Path tcpSocket(InetSocketAddress from, InetSocketAddress to)
      throws IOException {
    String local = procText(from);
    String remote = procText(to);
    for (Path table : List.of(Path.of("/proc/self/net/tcp"), Path.of("/proc/self/net/tcp6"))) {
      for (String line : Files.isReadable(table) ? Files.readAllLines(table) : List.<String>of()) {
        if (line.contains(local)) {
          String[] columns = line.strip().split(" +", -1);
          if (columns[1].endsWith(local) && columns[2].endsWith(remote)) {
            return Path.of("socket:[" + columns[INODE_COLUMN] + "]");
          }
        }
      }
    }
    return null;
  }

  private static String procText(InetSocketAddress address) {
    StringBuilder text = new StringBuilder();
    ByteBuffer words =
        ByteBuffer.wrap(address.getAddress().getAddress()).order(ByteOrder.nativeOrder());
    while (words.hasRemaining()) {
      text.append("%08X".formatted(words.getInt()));
    }
    return text + ":%04X".formatted(address.getPort());
  }

  private static long holder(Path socket) throws IOException {
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
      for (Path process : processes) {
        if (holds(process, socket)) {
          return Long.parseLong(String.valueOf(process.getFileName()));
        }
      }
    }
    return 0;
  }

  private static boolean holds(Path process, Path socket) {
    try (Stream<Path> links = Files.list(process.resolve("fd"))) {
      return links.anyMatch(link -> leadsTo(link, socket));
    } catch (IOException | UncheckedIOException e) {
      return false; // it has ended, or belongs to another user
    }
  }

  private static boolean leadsTo(Path link, Path socket) {
    try {
      return Files.readSymbolicLink(link).equals(socket);
    } catch (IOException e) {
      return false; // closed meanwhile
    }
  }
}
