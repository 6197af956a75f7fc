package io.intarsia.bytes.file;

import io.intarsia.bytes.linux.Linux;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The users of a block device, as reported by the kernel. */
final class DeviceUse {
  private static final Path SYSTEM = Path.of("/sys/dev/block");
  private static final Path DEVICES = Path.of("/dev");

  private DeviceUse() {}

  /** Whether something may write to a device; read-only mounts do not count. */
  static boolean isHeld(Path device) throws IOException {
    return isClaimed(device) && !isMountedReadOnly(device) && !isHeldByReadOnlyPartitions(device);
  }

  /** Whether the device, or one that overlaps it, is mounted or opened exclusively. */
  static boolean isClaimed(Path device) {
    int exclusive = Linux.open(device, Linux.O_EXCL | Linux.O_NONBLOCK);
    if (exclusive >= 0) {
      Linux.close(exclusive);
    }
    return exclusive == -Linux.EBUSY;
  }

  /** The partitions of a disk, or the disk of a partition. */
  static List<Path> overlapping(Path device) throws IOException {
    Path disk = wholeDisk(device);
    return disk.startsWith(SYSTEM) ? partitions(device) : List.of(node(disk));
  }

  /** The sysfs directory of the device or, for a partition, of its disk. */
  static Path wholeDisk(Path device) throws IOException {
    Path entry = SYSTEM.resolve(DeviceNumber.of(device));
    return Files.exists(entry.resolve("partition")) ? entry.resolve("..").toRealPath() : entry;
  }

  private static Path node(Path entry) {
    return DEVICES.resolve(entry.getFileName().toString().replace('!', '/'));
  }

  /** Whether the device is mounted, and every mount of it is read only. */
  private static boolean isMountedReadOnly(Path device) throws IOException {
    String number = DeviceNumber.of(device);
    boolean mounted = false;
    for (MountInfo mount : MountInfo.list()) {
      if (!isMountOf(number, mount)) {
        continue;
      }
      if (!mount.isFileSystemReadOnly()) {
        return false;
      }
      mounted = true;
    }
    return mounted;
  }

  /** Mounts of btrfs have a number of their own; their source names the device. */
  private static boolean isMountOf(String device, MountInfo mount) throws IOException {
    if (!mount.device().startsWith("0:") || !mount.source().startsWith("/")) {
      return mount.device().equals(device);
    }
    Path named = Path.of(mount.source());
    return Files.exists(named)
        && FileState.isBlockDevice(named)
        && DeviceNumber.of(named).equals(device);
  }

  /** Whether a disk is in use only because partitions of it are mounted read only. */
  private static boolean isHeldByReadOnlyPartitions(Path disk) throws IOException {
    List<Path> partitions = partitions(disk);
    for (Path partition : partitions) {
      if (!Files.exists(partition) || isHeld(partition)) {
        return false;
      }
    }
    return !partitions.isEmpty();
  }

  private static List<Path> partitions(Path disk) throws IOException {
    List<Path> partitions = new ArrayList<>();
    Path directory = SYSTEM.resolve(DeviceNumber.of(disk));
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> entries = Files.newDirectoryStream(directory)) {
        for (Path entry : entries) {
          if (Files.exists(entry.resolve("partition"))) {
            partitions.add(node(entry));
          }
        }
      }
    }
    return partitions;
  }
}
