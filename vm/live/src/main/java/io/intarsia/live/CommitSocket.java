package io.intarsia.live;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.reference.ImageReference;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/**
 * Lets other processes commit an open live image. They send {@link #SEAL}, read the sealed layers,
 * then send the name of the new version. Strings use {@link DataOutputStream#writeUTF}.
 */
final class CommitSocket implements AutoCloseable {
  /** The request; the answer is the number of the first layer that is not sealed. */
  static final String SEAL = "seal";

  /** For layers sealed before we opened the image; followed by the version and the next layer. */
  static final String REBASE = "rebase";

  /** Asks for an automatic commit; the answer has the names of the live images that it covers. */
  static final String SNAPSHOT = "snapshot";

  /** Asks whether {@link #SNAPSHOT} is understood; the answer is {@link #DONE}. */
  static final String CAN_SNAPSHOT = "can-snapshot";

  /** The reply once the live image is backed by the new version. */
  static final String DONE = "done";

  /** The prefix of an error reply. */
  static final String FAILED = "failed: ";

  static final String NAME = "socket";
  private static final String TEMPORARY_PREFIX = "intarsia-live";

  /** The JDK's limit for a Unix socket address, which is one byte below that of Linux. */
  private static final int MAX_PATH_BYTES = 106;

  private static final long PAUSE_NANOS = 100_000_000;

  private final Path path;
  private final ServerSocketChannel listener;
  private final Set<SocketChannel> clients = ConcurrentHashMap.newKeySet();

  private CommitSocket(Path path, ServerSocketChannel listener) {
    this.path = path;
    this.listener = listener;
  }

  /** Listens in the live image's private directory. The caller must hold its lock. */
  static CommitSocket open(Path directory) throws IOException {
    deleteStaleSocket(directory);
    Path path = directory.resolve(NAME);
    if (path.toString().getBytes(StandardCharsets.UTF_8).length > MAX_PATH_BYTES) {
      Path parent = Files.createTempDirectory(TEMPORARY_PREFIX);
      DirectoryOwner.give(parent, directory);
      path = parent.resolve(NAME);
    }
    ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
    try {
      listener.bind(UnixDomainSocketAddress.of(path));
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
      DirectoryOwner.give(path);
    } catch (IOException e) {
      listener.close();
      throw new IOException("cannot listen on " + path + ": " + e.getMessage(), e);
    }
    return new CommitSocket(path, listener);
  }

  /** Deletes the socket of a dead owner. */
  private static void deleteStaleSocket(Path directory) throws IOException {
    Files.deleteIfExists(directory.resolve(NAME));
    Owner dead = Owner.read(directory.resolve("owner"));
    if (dead != null) {
      deleteTemporarySocket(dead.socket());
    }
  }

  /** Never deletes other files, since another user may have written the socket's path. */
  private static void deleteTemporarySocket(Path socket) throws IOException {
    Path parent = socket.getParent();
    if (parent != null
        && socket.endsWith(NAME)
        && String.valueOf(parent.getFileName()).startsWith(TEMPORARY_PREFIX)
        && !Files.isSymbolicLink(parent)) {
      Files.deleteIfExists(socket);
      Files.deleteIfExists(parent);
    }
  }

  Path path() {
    return path;
  }

  void serve(OpenImage image, DiskGroups groups) {
    Thread.ofVirtual().name("commit-socket").start(() -> accept(image, groups));
  }

  private void accept(OpenImage image, DiskGroups groups) {
    while (listener.isOpen()) {
      try {
        SocketChannel client = listener.accept();
        clients.add(client);
        Thread.ofVirtual().name("commit").start(() -> serve(image, groups, client));
      } catch (IOException e) {
        LockSupport.parkNanos(PAUSE_NANOS); // closed, or the process has too many files open
      }
    }
  }

  private void serve(OpenImage image, DiskGroups groups, SocketChannel client) {
    try (client;
        DataInputStream in = new DataInputStream(Channels.newInputStream(client));
        DataOutputStream out = new DataOutputStream(Channels.newOutputStream(client))) {
      String request = in.readUTF();
      if (request.equals(REBASE)) {
        rebase(image, in, out);
      }
      if (request.equals(CAN_SNAPSHOT)) {
        out.writeUTF(DONE);
      }
      if (request.equals(SNAPSHOT)) {
        snapshot(image, groups, out);
      }
      if (!request.equals(SEAL)) {
        return;
      }
      try (SealedImage sealed = image.seal(groups.prepareCommit(image.live()))) {
        out.writeUTF(Integer.toString(sealed.disk().nextLayer()));
        sealed.rebase(ImageReference.parse(in.readUTF()));
        out.writeUTF(DONE);
      } catch (EOFException | ClosedChannelException e) {
        // the client failed or died; the next commit includes these writes
      } catch (IOException e) {
        out.writeUTF(FAILED + e.getMessage());
      }
    } catch (IOException e) {
      // the client is no longer waiting for a reply
    } finally {
      clients.remove(client);
    }
  }

  private static void rebase(OpenImage image, DataInputStream in, DataOutputStream out)
      throws IOException {
    ImageReference version = ImageReference.parse(in.readUTF());
    try {
      image.rebase(version, Integer.parseInt(in.readUTF()));
      out.writeUTF(DONE);
    } catch (LibraryException e) {
      out.writeUTF(FAILED + e.getMessage());
    }
  }

  private static void snapshot(OpenImage image, DiskGroups groups, DataOutputStream out)
      throws IOException {
    try {
      out.writeUTF(String.join(" ", groups.commitWithOthers(image.live())));
    } catch (IOException e) {
      out.writeUTF(FAILED + e.getMessage());
    }
  }

  /** Also aborts waiting commits. */
  @Override
  public void close() throws IOException {
    listener.close();
    for (SocketChannel client : clients) {
      client.close();
    }
    Files.deleteIfExists(path);
    deleteTemporarySocket(path);
  }
}
