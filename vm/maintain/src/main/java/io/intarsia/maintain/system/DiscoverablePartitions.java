package io.intarsia.maintain.system;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.library.guest.Fstab;
import io.intarsia.maintain.agent.ImageFiles;
import io.intarsia.maintain.disk.Part;
import io.intarsia.maintain.disk.SystemParts.Mount;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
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

  /** Offsets in the GPT's header, and in an entry. */
  private static final int ENTRIES_SECTOR = 72;

  private static final int ENTRY_BYTES = 84;
  private static final int ENTRY_FLAGS = 48;

  public static final List<Type> TYPES =
      List.of(
          new Type("bc13c2ff-59e6-4262-a352-b275fd6f7172", List.of("/boot")), // XBOOTLDR
          new Type("c12a7328-f81f-11d2-ba4b-00a0c93ec93b", List.of("/boot", "/efi")),
          new Type("933ac7e1-2eb4-4f13-b844-0e14e2aef915", List.of("/home")),
          new Type("3b8f8425-20e0-4f3b-907f-1a25a76f98e8", List.of("/srv")));

  /** A partition type; its first partition is mounted on the first free directory. */
  public record Type(String id, List<String> directories) {}

  private final ImageFiles files;
  private final ByteSource disk;
  private final long sectorBytes;

  DiscoverablePartitions(ImageFiles files, ByteSource disk, long sectorBytes) {
    this.files = files;
    this.disk = disk;
    this.sectorBytes = sectorBytes;
  }

  /** The mounts for parts not in fstab. Only the root file system may be mounted so far. */
  List<Mount> mounts(List<Fstab.Line> fstab, List<Part> parts) throws IOException {
    List<Mount> mounts = new ArrayList<>();
    List<String> free = isGeneratorEnabled() ? free(fstab) : List.of();
    for (Type type : TYPES) {
      String directory = type.directories.stream().filter(free::contains).findFirst().orElse(null);
      Part part = directory == null ? null : first(type, parts);
      if (directory != null && part != null) {
        free.remove(directory);
        mounts.add(new Mount(part, new Fstab.Line("", directory, "auto", List.of())));
      }
    }
    return mounts;
  }

  private List<String> free(List<Fstab.Line> fstab) throws IOException {
    List<String> free = new ArrayList<>();
    for (String each : List.of("/boot", "/efi", "/home", "/srv")) {
      if (fstab.stream().noneMatch(line -> line.directory().equals(each))
          && files.isDirectory(each)
          && files.list(each).isEmpty()) {
        free.add(each);
      }
    }
    return free;
  }

  private boolean isGeneratorEnabled() throws IOException {
    return files.isDirectory(SYSTEMD) && !files.exists(GENERATOR_OVERRIDE);
  }

  private @Nullable Part first(Type type, List<Part> parts) throws IOException {
    for (Part part : parts) {
      if (part.details().type().equals(type.id)
          && part.details().filesystem() != null
          && (flags(part) & NO_AUTO_FLAGS) == 0) {
        return part;
      }
    }
    return null;
  }

  /** The attributes in a partition's entry of the primary GPT; 0 if that is damaged. */
  private long flags(Part part) throws IOException {
    long index = Long.parseLong(part.name().substring(1)) - 1;
    long entries = number(sectorBytes + ENTRIES_SECTOR) * sectorBytes;
    long entryBytes = number(sectorBytes + ENTRY_BYTES) & 0xFFFF_FFFFL;
    return number(entries + index * entryBytes + ENTRY_FLAGS);
  }

  private long number(long offset) throws IOException {
    byte[] bytes = new byte[Long.BYTES];
    if (offset >= 0 && offset <= disk.size() - bytes.length) {
      disk.read(offset, bytes, 0, bytes.length);
    }
    return LittleEndian.i64(bytes, 0);
  }
}
