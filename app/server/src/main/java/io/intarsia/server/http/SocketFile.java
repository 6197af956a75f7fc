package io.intarsia.server.http;

import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

public final class SocketFile {
  /** The JDK's limit, which is one byte below that of Linux. */
  private static final int MAX_BYTES = 106;

  private SocketFile() {}

  /**
   * Removes a stale socket left by a killed server.
   *
   * @throws LibraryException if a server is listening, or the path is not a socket
   */
  public static void claim(Path socket) throws IOException {
    if (socket.toString().getBytes(java.nio.charset.StandardCharsets.UTF_8).length > MAX_BYTES) {
      throw new LibraryException(
          "the socket path '" + socket + "' is too long: the limit is " + MAX_BYTES + " bytes");
    }
    if (Files.notExists(socket, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    Object type = Files.getAttribute(socket, "unix:mode", LinkOption.NOFOLLOW_LINKS);
    if (!(type instanceof Integer mode) || (mode & 0170000) != 0140000) {
      throw new LibraryException("'" + socket + "' already exists and is not a socket");
    }
    try (SocketChannel other = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      other.connect(UnixDomainSocketAddress.of(socket));
    } catch (IOException e) {
      Files.delete(socket);
      return;
    }
    throw new LibraryException("a server is already listening on '" + socket + "'");
  }
}
