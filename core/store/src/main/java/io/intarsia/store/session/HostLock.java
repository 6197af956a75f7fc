package io.intarsia.store.session;

import io.intarsia.bytes.file.DirectoryOwner;
import io.intarsia.bytes.file.HostFileSystem;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Keeps a store on a shared file system to one host at a time. The processes of a host share a lock
 * on one byte, so a dead host leaves nothing to clean up. Specified in
 * docs/internals/formats/store.md.
 */
public final class HostLock {
  private static final int BYTES = Integer.MAX_VALUE;

  /** One channel for each store, because closing any other would release the process's lock. */
  private static final Map<Path, HostLock> HELD = new HashMap<>();

  private final FileChannel channel;
  private int users;

  private HostLock(FileChannel channel) {
    this.channel = channel;
  }

  /** Does nothing on a local file system. The result may be closed more than once. */
  public static Closeable acquire(Path directory) throws IOException {
    boolean isShared =
        directory.getFileSystem().equals(FileSystems.getDefault())
            && HostFileSystem.sharedName(directory) != null;
    if (!isShared) {
      return () -> {};
    }
    Path root = directory.toRealPath();
    HostLock lock = join(root);
    AtomicBoolean isClosed = new AtomicBoolean();
    return () -> {
      if (!isClosed.getAndSet(true)) {
        leave(root, lock);
      }
    };
  }

  private static synchronized HostLock join(Path root) throws IOException {
    HostLock lock = HELD.get(root);
    if (lock == null) {
      Path file = root.resolve("locks/host");
      // The probes of two processes would take each other for another host.
      try (FileChannel _ = LocalCoordination.lockFile(root.resolve("locks/host-probe"))) {
        lock = new HostLock(lockOwnByte(root, file));
      } catch (IOException e) {
        throw LocalCoordination.translate(file, e);
      }
      HELD.put(root, lock);
    }
    lock.users++;
    return lock;
  }

  private static synchronized void leave(Path root, HostLock lock) throws IOException {
    if (--lock.users == 0) {
      HELD.remove(root);
      lock.channel.close();
    }
  }

  private static FileChannel lockOwnByte(Path root, Path file) throws IOException {
    String bootId = Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    long own = 1L + Math.floorMod(bootId.hashCode(), BYTES - 2);
    FileChannel channel =
        FileChannel.open(
            file, StandardOpenOption.CREATE, StandardOpenOption.READ, StandardOpenOption.WRITE);
    try {
      DirectoryOwner.give(file);
      if (!isFree(channel, 0, own)
          || !isFree(channel, own + 1, BYTES)
          || channel.tryLock(own, 1, true) == null) {
        throw new IOException(
            "another host is using the store in "
                + root
                + "; wait until it has finished, or share the store through 'intarsia serve'"
                + " (see \"Stores on NFS\" in docs/guides/upgrading.md)");
      }
      return channel;
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private static boolean isFree(FileChannel channel, long from, long to) throws IOException {
    try (FileLock probe = channel.tryLock(from, to - from, false)) {
      return probe != null;
    }
  }
}
