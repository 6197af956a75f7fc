package io.intarsia.maintain.host;

import io.intarsia.fuse.kernel.MountDeniedException;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import io.intarsia.library.host.HostProgram.Outcome;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A loop device such as {@code loop10}, or a partition of one such as {@code loop10p1}. */
public record LoopDevice(String name) {
  private static final Path BLOCK = Path.of("/sys/block");
  private static final long SECTOR = 512;

  /** GRUB's scripts generate no menu for a system on {@code /dev/loop0} to {@code loop9}. */
  private static final int FIRST_NUMBER = 10;

  private static final int MAX_ATTEMPTS = 20;

  /** Attaches a file to a free device, or throws {@link LibraryException}. */
  public static LoopDevice attach(Path file) throws IOException {
    int attempts = 0; // another process may claim a free device first
    for (int number = FIRST_NUMBER; ; number++) {
      LoopDevice device = new LoopDevice("loop" + number);
      if (backingFile(device.name) == null) {
        Outcome outcome =
            HostProgram.attempt(
                List.of("losetup", "--partscan", "--", device.path(), file.toString()));
        if (outcome.status() == 0) {
          return device;
        }
        if (++attempts == MAX_ATTEMPTS) {
          throw new MountDeniedException(true, new IOException(outcome.errorSummary()));
        }
      }
    }
  }

  /** Makes the kernel free the device after its last unmount. */
  public void detach() throws IOException {
    HostProgram.attempt(List.of("losetup", "--detach", path()));
  }

  /** Frees devices left by a process that was killed before mounting them. */
  static void detachBelow(Path directory) throws IOException {
    try (DirectoryStream<Path> devices = Files.newDirectoryStream(BLOCK, "loop*")) {
      for (Path each : devices) {
        LoopDevice device = new LoopDevice(String.valueOf(each.getFileName()));
        Path file = backingFile(device.name);
        if (file != null && file.startsWith(directory)) {
          device.detach();
        }
      }
    }
  }

  /** The partition that begins at an offset in bytes; null if the kernel knows none. */
  public @Nullable LoopDevice partition(long offset) throws IOException {
    LoopDevice found = find(offset);
    if (found == null) { // some kernels do not scan the partition table
      HostProgram.attempt(List.of("partx", "--update", path()));
      found = find(offset);
    }
    return found;
  }

  private @Nullable LoopDevice find(long offset) throws IOException {
    List<Path> partitions = new ArrayList<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(BLOCK.resolve(name), name + "p*")) {
      all.forEach(partitions::add);
    }
    for (Path each : partitions) {
      LoopDevice partition = new LoopDevice(String.valueOf(each.getFileName()));
      long start = Long.parseLong(Files.readString(each.resolve("start")).strip());
      if (start * SECTOR == offset && Files.exists(Path.of(partition.path()))) {
        return partition;
      }
    }
    return null;
  }

  public String path() {
    return "/dev/" + name;
  }

  /** The backing file of a loop device or one of its partitions; null if it is free. */
  static @Nullable Path backingFile(String name) throws IOException {
    try {
      String whole = name.replaceFirst("(?<=\\d)p\\d+$", "");
      Path file = BLOCK.resolve(whole).resolve("loop/backing_file");
      return Path.of(Files.readString(file).stripTrailing());
    } catch (NoSuchFileException e) {
      return null;
    }
  }
}
