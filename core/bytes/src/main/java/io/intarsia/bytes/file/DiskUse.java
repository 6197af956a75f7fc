package io.intarsia.bytes.file;

import io.intarsia.bytes.file.OpenDescriptors.Holder;
import io.intarsia.bytes.linux.Linux;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds out whether something else uses a file or block device as a disk. No single source on Linux
 * is complete, so this combines open descriptors, QEMU's locks, leases, loop devices and exclusive
 * opens. A process on another host is detected only by its locks.
 */
public final class DiskUse {
  private static final Path BLOCK_DEVICES = Path.of("/sys/block");
  private static final Path LOCKS = Path.of("/proc/locks");

  private DiskUse() {}

  /**
   * Describes the use, such as {@code open in qemu-nbd, PID 7}. Symbolic links are followed.
   *
   * @param readersCount whether having a regular file open for reading is a use
   * @return null if no use is detected, or the path is neither a regular file nor a block device
   */
  public static @Nullable String of(Path path, boolean readersCount) throws IOException {
    if (!Files.exists(path)) {
      return null;
    }
    if (FileState.isBlockDevice(path)) {
      return ofDevice(path);
    }
    String use = FileState.isRegular(path) ? byProcess(path, readersCount) : null;
    String loop = FileState.isRegular(path) ? byLoopDevice(path) : null;
    return loop != null ? loop : use;
  }

  private static @Nullable String ofDevice(Path device) throws IOException {
    if (DeviceUse.isClaimed(device)) {
      return "mounted, or in use by the kernel";
    }
    List<Path> overlapping = new ArrayList<>(DeviceUse.overlapping(device));
    overlapping.addFirst(device);
    for (Path each : overlapping) {
      String use = Files.exists(each) ? byProcess(each, true) : null;
      if (use == null && Files.exists(each)) {
        use = byLoopDevice(each);
      }
      if (use != null) {
        return each.equals(device) ? use : each + " is " + use;
      }
    }
    Path backing = backingFile(DeviceUse.wholeDisk(device));
    if (backing == null || !Files.exists(backing)) {
      return null;
    }
    String use = byHolder(OpenDescriptors.of(backing), false);
    return use == null ? null : backing + " is " + use;
  }

  private static @Nullable String byProcess(Path path, boolean readersCount) throws IOException {
    int descriptor = Linux.open(path, Linux.O_NONBLOCK);
    if (descriptor < 0) {
      String use = byHolder(OpenDescriptors.of(path), readersCount);
      return use == null && isInLockTable(path) ? "locked" : use;
    }
    boolean locked;
    boolean written;
    boolean open;
    try {
      locked = OpenForWriting.hasQemuLock(descriptor);
      written = OpenForWriting.leaseIsRefused(descriptor, OpenForWriting.F_RDLCK);
      open = OpenForWriting.leaseIsRefused(descriptor, OpenForWriting.F_WRLCK);
    } finally {
      Linux.close(descriptor);
    }
    List<Holder> holders = OpenDescriptors.of(path);
    String use = byHolder(holders, readersCount || locked);
    if (use != null || locked) {
      return use != null ? use : "locked";
    }
    boolean hasHiddenReader = open && holders.stream().noneMatch(Holder::isThisProcess);
    return written ? "open for writing" : readersCount && hasHiddenReader ? "open" : null;
  }

  private static @Nullable String byHolder(List<Holder> holders, boolean readersCount) {
    return holders.stream()
        .filter(holder -> !holder.isThisProcess() && (readersCount || holder.writes()))
        .map(holder -> "open in " + holder.command() + ", PID " + holder.pid())
        .findFirst()
        .orElse(null);
  }

  /** For a file that this user cannot open, as after libvirt has changed its owner. */
  private static boolean isInLockTable(Path path) throws IOException {
    FileState file = FileState.of(path);
    String[] number = DeviceNumber.text(file.device()).split(":", -1);
    // On btrfs and overlayfs, stat reports another device than the table does.
    String device =
        number[0].equals("0")
            ? " 00:[0-9a-f]+"
            : " %02x:%02x".formatted(Long.parseLong(number[0]), Long.parseLong(number[1]));
    String qemuLock = ".*" + device + ":" + file.inode() + " [12]\\d\\d .*";
    return Files.isReadable(LOCKS)
        && Files.readAllLines(LOCKS).stream().anyMatch(line -> line.matches(qemuLock));
  }

  private static @Nullable String byLoopDevice(Path path) throws IOException {
    for (Path loop : OpenDescriptors.list(BLOCK_DEVICES, "loop*")) {
      Path backing = backingFile(loop);
      if (backing != null && isSameFile(backing, path)) {
        return "attached to /dev/" + loop.getFileName();
      }
    }
    return null;
  }

  /** Another program's backing file may be inaccessible, or disappear at any time. */
  private static boolean isSameFile(Path backing, Path path) {
    try {
      return Files.isSameFile(backing, path);
    } catch (IOException e) {
      return false;
    }
  }

  /** The file behind a disk in sysfs, which need not exist; null unless that is a loop device. */
  private static @Nullable Path backingFile(Path disk) {
    try {
      byte[] name = Files.readAllBytes(disk.resolve("loop/backing_file"));
      Path file = Path.of(new String(name, StandardCharsets.UTF_8).replaceFirst("\n$", ""));
      return file.isAbsolute() ? file : null;
    } catch (IOException | InvalidPathException e) {
      return null;
    }
  }
}
