package io.intarsia.cluster.node;

import io.intarsia.store.error.ClusterException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** A host's number as the name of its node, which one process at a time may have. */
final class NodeId {
  /** The file that says that there is a node. */
  static final String LOCK = "node.lock";

  private NodeId() {}

  /** As peers call each other. */
  static String name(long id) {
    return Long.toHexString(id);
  }

  /** The number of a {@link #name}. */
  static long of(String name) {
    return Long.parseUnsignedLong(name, 16);
  }

  /** Claims a host's directory until the result is closed; fails if another node has it. */
  static Closeable claim(Path directory) throws IOException {
    FileChannel file =
        FileChannel.open(
            directory.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (lock(file) == null) {
      file.close();
      throw new ClusterException(
          "another node is using "
              + directory
              + ": stop it first, or set a different local.directory in the cluster file");
    }
    return file;
  }

  private static @Nullable FileLock lock(FileChannel file) throws IOException {
    try {
      return file.tryLock();
    } catch (OverlappingFileLockException e) {
      return null;
    }
  }
}
