package io.intarsia.maintain.system;

import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.disk.Part;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The block devices that an image's programs see, and the names that the guest has for them. */
final class GuestDevices {
  private static final Pattern ID = Pattern.compile("[0-9A-Fa-f-]+");

  private GuestDevices() {}

  /** For each device, its name and its aliases below {@code /dev}. */
  static List<String> describe(Backend backend, SystemMounts mounts) throws IOException {
    List<String> lines = new ArrayList<>();
    GrubAnswers grub = new GrubAnswers(mounts.files());
    String disk = backend.diskDevice();
    if (disk != null) {
      lines.add(disk + " " + String.join(" ", grub.disks()));
    }
    for (Part part : parts(mounts)) {
      lines.add(
          backend.device(part)
              + alias("uuid", part.fileSystem().uuid())
              + alias("partuuid", part.details().uuid())
              + (part.equals(efiPartition(mounts))
                  ? " " + String.join(" ", grub.efiPartitions())
                  : ""));
    }
    return lines;
  }

  /** The paths of the devices that are not partitions. The guest has other ones for them. */
  static List<String> volumes(Backend backend, SystemMounts mounts) throws IOException {
    List<String> paths = new ArrayList<>();
    for (Part part : parts(mounts)) {
      if (!part.isPartition()) {
        paths.add("/dev/" + backend.device(part));
      }
    }
    return paths;
  }

  private static List<Part> parts(SystemMounts mounts) {
    return mounts.list().stream()
        .map(SystemMounts.Mounted::part)
        .filter(Objects::nonNull)
        .distinct()
        .toList();
  }

  private static String alias(String kind, @Nullable String id) {
    return id != null && ID.matcher(id).matches() ? " disk/by-" + kind + "/" + id : "";
  }

  private static @Nullable Part efiPartition(SystemMounts mounts) {
    for (SystemMounts.Mounted each : mounts.list()) {
      if (each.directory().equals("/boot/efi")) {
        return each.part();
      }
    }
    return null;
  }

  /**
   * Without an answer, Ubuntu's GRUB records the device of {@code /boot/efi}. The guest has another
   * name for it, so this records its UUID instead.
   */
  static void correctEfiAnswer(Backend backend, SystemMounts mounts, GrubAnswers before)
      throws IOException {
    Part efi = efiPartition(mounts);
    String alias = efi == null ? "" : alias("uuid", efi.fileSystem().uuid()).strip();
    if (efi == null || alias.isEmpty()) {
      return;
    }
    List<String> own = List.of(backend.device(efi));
    GrubAnswers after = new GrubAnswers(mounts.files());
    if (after.efiPartitions().equals(own) && !before.efiPartitions().equals(own)) {
      after.replaceEfiPartitions(alias);
    }
  }
}
