package io.intarsia.maintain.mount;

import io.intarsia.library.guest.Fstab;
import io.intarsia.library.host.HostProgram;
import io.intarsia.maintain.mount.SystemParts.Mount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Mounts by partition type, as in {@code systemd-gpt-auto-generator(8)}: only on empty directories
 * that fstab does not list. Omits {@code /var}, which is tied to a machine ID, and {@code /usr},
 * which is mounted during early boot.
 */
public final class DiscoverablePartitions {
  public static final String SYSTEMD = "/usr/lib/systemd";

  /** A link to {@code /dev/null} here turns the generator off. */
  private static final String GENERATORS = "/etc/systemd/system-generators";

  private static final String GENERATOR = "systemd-gpt-auto-generator";
  public static final String GENERATOR_OVERRIDE = GENERATORS + "/" + GENERATOR;

  /** Flags of partitions that are not mounted: bit 63, and bit 1 of an EFI system partition. */
  private static final long NO_AUTO_FLAGS = 1L << 63 | 1L << 1;

  public static final List<Type> TYPES =
      List.of(
          new Type("bc13c2ff-59e6-4262-a352-b275fd6f7172", List.of("/boot")), // XBOOTLDR
          new Type("c12a7328-f81f-11d2-ba4b-00a0c93ec93b", List.of("/boot", "/efi")),
          new Type("933ac7e1-2eb4-4f13-b844-0e14e2aef915", List.of("/home")),
          new Type("3b8f8425-20e0-4f3b-907f-1a25a76f98e8", List.of("/srv")));

  /** A partition type; its first partition is mounted on the first free directory. */
  public record Type(String id, List<String> directories) {}

  private DiscoverablePartitions() {}

  /** The mounts for parts not in fstab. Only the root file system may be mounted so far. */
  static List<Mount> of(Path disk, Path root, List<Fstab.Line> fstab, List<Part> parts)
      throws IOException {
    List<Mount> mounts = new ArrayList<>();
    List<String> free = isGeneratorEnabled(root) ? free(root, fstab) : List.of();
    for (Type type : TYPES) {
      String directory = type.directories.stream().filter(free::contains).findFirst().orElse(null);
      Part part = directory == null ? null : first(type, parts, disk);
      if (directory != null && part != null) {
        free.remove(directory);
        mounts.add(new Mount(part, new Fstab.Line("", directory, "auto", List.of())));
      }
    }
    return mounts;
  }

  private static List<String> free(Path root, List<Fstab.Line> fstab) throws IOException {
    List<String> free = new ArrayList<>();
    for (String each : List.of("/boot", "/efi", "/home", "/srv")) {
      Path directory = GuestPath.directory(root, each);
      if (directory != null && fstab.stream().noneMatch(line -> line.directory().equals(each))) {
        try (Stream<Path> files = Files.list(directory)) {
          if (files.findAny().isEmpty()) {
            free.add(each);
          }
        }
      }
    }
    return free;
  }

  private static boolean isGeneratorEnabled(Path root) throws IOException {
    Path overrides = GuestPath.directory(root, GENERATORS);
    return GuestPath.directory(root, SYSTEMD) != null
        && (overrides == null
            || !Files.exists(overrides.resolve(GENERATOR), LinkOption.NOFOLLOW_LINKS));
  }

  private static @Nullable Part first(Type type, List<Part> parts, Path disk) throws IOException {
    for (Part part : parts) {
      if (part.details().type().equals(type.id)
          && part.details().filesystem() != null
          && (flags(part, disk) & NO_AUTO_FLAGS) == 0) {
        return part;
      }
    }
    return null;
  }

  private static long flags(Part part, Path disk) throws IOException {
    String number = part.name().substring(1);
    String hexadecimal =
        HostProgram.run(
            List.of("partx", "--show", "-go", "FLAGS", "--nr", number, "--", disk.toString()));
    return Long.parseUnsignedLong(hexadecimal.substring(2), 16);
  }
}
