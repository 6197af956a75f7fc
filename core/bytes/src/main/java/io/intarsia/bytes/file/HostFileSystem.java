package io.intarsia.bytes.file;

import io.intarsia.bytes.linux.Linux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The file systems of this host that behave unlike a local one, by the type that {@code fstatfs}
 * gives. The numbers are those of {@code linux/magic.h}, and of the file systems' own headers for
 * GFS2, GPFS, Lustre and BeeGFS.
 */
public final class HostFileSystem {
  private static final int NFS = 0x6969;
  private static final int SMB = 0x517B;
  private static final int CIFS = 0xFF534D42;
  private static final int SMB2 = 0xFE534D42;
  private static final int FUSE = 0x65735546;
  private static final int ZFS = 0x2FC12FC1;

  /** File systems that other hosts can write to concurrently. */
  private static final Map<Integer, String> SHARED =
      Map.ofEntries(
          Map.entry(NFS, "NFS"),
          Map.entry(SMB, "SMB"),
          Map.entry(CIFS, "SMB"),
          Map.entry(SMB2, "SMB"),
          Map.entry(FUSE, "FUSE"),
          Map.entry(0x00C36400, "Ceph"),
          Map.entry(0x01161970, "GFS2"),
          Map.entry(0x7461636F, "OCFS2"),
          Map.entry(0x0BD00BD0, "Lustre"),
          Map.entry(0x47504653, "GPFS"),
          Map.entry(0x19830326, "BeeGFS"),
          Map.entry(0x5346414F, "AFS"),
          Map.entry(0x6B414653, "AFS"),
          Map.entry(0x01021997, "9P"));

  private static final Set<String> COMMON_LOCAL = Set.of("ext4", "xfs", "zfs", "tmpfs");

  private HostFileSystem() {}

  /**
   * The name of a path's file system if other hosts may write to it; null if not or unknown. A
   * store there must be used from one host only: SQLite shares its log through memory, and other
   * hosts see directory changes with a delay.
   */
  public static @Nullable String sharedName(Path path) throws IOException {
    if (isCommonLocal(path)) {
      return null;
    }
    int descriptor = Linux.open(path, Linux.O_NONBLOCK);
    if (descriptor < 0) {
      return null;
    }
    try {
      long device = (Long) Files.getAttribute(path, "unix:dev");
      return sharedName(Linux.fileSystemType(descriptor), DeviceNumber.text(device));
    } finally {
      Linux.close(descriptor);
    }
  }

  /** Makes all writes to the file system that holds a directory durable. */
  public static void sync(Path directory) throws IOException {
    int descriptor = Linux.open(directory, Linux.O_NONBLOCK);
    if (descriptor < 0) {
      throw Linux.failure(directory, descriptor);
    }
    try {
      int result = Linux.syncfs(descriptor);
      if (result == 0) {
        // syncfs does not reach FUSE drivers, nor the disk's own cache on FAT.
        result = Linux.fdatasync(descriptor);
      }
      if (result < 0 && result != -Linux.EINVAL) { // some file systems cannot sync a directory
        throw Linux.failure(directory, result);
      }
    } finally {
      Linux.close(descriptor);
    }
  }

  /** Avoids the first native call, which costs tens of milliseconds. False if in doubt. */
  static boolean isCommonLocal(Path path) {
    try {
      String device = DeviceNumber.text((Long) Files.getAttribute(path, "unix:dev"));
      for (MountInfo mount : MountInfo.list()) {
        if (mount.device().equals(device)) {
          return COMMON_LOCAL.contains(mount.type());
        }
      }
      return false;
    } catch (IOException e) {
      return false;
    }
  }

  /** For FUSE, the device decides: local drivers such as ntfs-3g have a non-zero major number. */
  static @Nullable String sharedName(int type, String device) {
    boolean isLocal = type == FUSE && !device.startsWith("0:");
    return isLocal ? null : SHARED.get(type);
  }

  /** Whether a refused lease implies a writer. NFS and SMB also refuse one without a delegation. */
  static boolean hasMeaningfulLeases(int type) {
    return type != NFS && type != SMB && type != CIFS && type != SMB2;
  }

  /**
   * Whether a hole holds zeros for certain. OpenZFS 2.1.4 to 2.1.13 and 2.2.0 to 2.2.1 sometimes
   * report data as a hole that were written a moment before.
   */
  static boolean hasReliableHoles(int type) {
    return type != ZFS;
  }
}
