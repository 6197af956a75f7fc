package io.intarsia.maintain.system;

import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.disk.Part;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The block devices that an image's programs see, and the names that the guest has for them. */
final class GuestDevices {
  private static final String DEBCONF = "/var/cache/debconf/config.dat";
  private static final int MAX_BYTES = 16 << 20;
  private static final Pattern ID = Pattern.compile("[0-9A-Fa-f-]+");
  private static final Pattern ANSWER =
      Pattern.compile("(?m)^Name: grub-pc/install_devices\n(?:[^\n]+\n){0,20}?Value: (.*)$");
  private static final Pattern DISK =
      Pattern.compile("/dev/((?:disk/by-[a-z]+/)?[A-Za-z0-9][A-Za-z0-9_.:+@=-]*)");
  private static final Pattern PARTITION = Pattern.compile(".*(-part|[hsv]d[a-z]{1,2}|\\dp)\\d+");

  private GuestDevices() {}

  /** For each device, its name and its aliases below {@code /dev}. */
  static List<String> describe(Backend backend, SystemMounts mounts) throws IOException {
    List<String> lines = new ArrayList<>();
    String disk = backend.diskDevice();
    if (disk != null) {
      lines.add(disk + " " + String.join(" ", grubDisks(mounts.files())));
    }
    for (Part part : parts(mounts)) {
      lines.add(
          backend.device(part)
              + alias("uuid", part.fileSystem().uuid())
              + alias("partuuid", part.details().uuid()));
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

  /** The guest's names for the disk that Debian's {@code grub-pc} installs its boot code on. */
  private static List<String> grubDisks(ImageFiles files) throws IOException {
    Matcher answer = ANSWER.matcher(Objects.requireNonNullElse(files.read(DEBCONF, MAX_BYTES), ""));
    return !answer.find()
        ? List.of()
        : Stream.of(answer.group(1).split("[, ]+", -1))
            .map(DISK::matcher)
            .filter(name -> name.matches() && !PARTITION.matcher(name.group(1)).matches())
            .map(name -> name.group(1))
            .toList();
  }
}
