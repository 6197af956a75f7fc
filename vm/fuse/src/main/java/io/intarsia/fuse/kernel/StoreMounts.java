package io.intarsia.fuse.kernel;

import io.intarsia.bytes.file.MountInfo;
import io.intarsia.bytes.linux.LibC;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the mounts of one store that have a given source, since mount tables do not name the store.
 *
 * <p>The process that serves a mount locks one byte of the store's directory, at an offset made of
 * the source and the mount's device number. The lock is visible in all namespaces, and ends with
 * the process. Where locking fails, no mounts are found.
 */
public final class StoreMounts implements AutoCloseable {
  /** FUSE mounts have the major number 0, and a minor number of 20 bits. */
  private static final long DEVICES = 1 << 20;

  private static final int F_OFD_GETLK = 36;
  private static final int F_OFD_SETLK = 37;
  private static final short F_RDLCK = 0;
  private static final short F_WRLCK = 1;
  private static final short F_UNLCK = 2;

  // struct flock
  private static final int LOCK_BYTES = 32;
  private static final int START = 8;
  private static final int LENGTH = 16;

  private final Native system = new Native();
  private final String source;
  private final long firstByte;
  private final int descriptor;

  public StoreMounts(Path store, String source) {
    this.source = source;
    firstByte = Integer.toUnsignedLong(source.hashCode()) * DEVICES;
    descriptor = system.openToRead(store);
  }

  /** Registers the mount that this process serves at a directory, until this object is closed. */
  public void register(Path directory) throws IOException {
    for (MountInfo mount : MountTable.withSource(MountInfo.TABLE, source)) {
      if (mount.mountPoint().equals(directory.toString())) {
        fcntl(F_OFD_SETLK, F_RDLCK, offset(mount), 1);
      }
    }
  }

  /** Whether another process serves such a mount, even one that is no longer in any table. */
  public boolean isServed() {
    return isLocked(firstByte, DEVICES);
  }

  /** The mount points in this namespace. */
  public List<Path> mountPoints() throws IOException {
    return MountTable.withSource(MountInfo.TABLE, source).stream()
        .filter(this::contains)
        .map(mount -> Path.of(mount.mountPoint()))
        .toList();
  }

  /** Describes a process in whose namespace the store is mounted, or returns null. */
  public @Nullable String holder() throws IOException {
    return MountHolder.find(source, this::contains);
  }

  private boolean contains(MountInfo mount) {
    return isLocked(offset(mount), 1);
  }

  private long offset(MountInfo mount) {
    return firstByte + Long.parseLong(mount.device().substring(mount.device().indexOf(':') + 1));
  }

  private boolean isLocked(long start, long length) {
    return fcntl(F_OFD_GETLK, F_WRLCK, start, length) != F_UNLCK;
  }

  /** Returns the resulting type of the lock. */
  private short fcntl(int command, short type, long start, long length) {
    MemorySegment lock = system.allocate(LOCK_BYTES);
    lock.set(ValueLayout.JAVA_SHORT, 0, type);
    lock.set(ValueLayout.JAVA_LONG, START, start);
    lock.set(ValueLayout.JAVA_LONG, LENGTH, length);
    long result = system.call(LibC.FCNTL, descriptor, command, lock.address());
    return result < 0 ? F_UNLCK : lock.get(ValueLayout.JAVA_SHORT, 0);
  }

  @Override
  public void close() {
    system.closeDescriptor(descriptor);
    system.close();
  }
}
