package io.intarsia.maintain.backend.vm;

import io.intarsia.library.view.VersionDetails.FileSystemDetails;
import io.intarsia.maintain.disk.Part;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Chooses the VM's kernel modules. Each one costs time, so only the needed ones are loaded. */
final class VmModules {
  private VmModules() {}

  static Set<String> of(List<Part> parts, boolean runsPrograms) {
    Set<String> names =
        new LinkedHashSet<>(List.of("virtio_pci", "virtio_console", "virtio_blk", "virtio_rng"));
    if (runsPrograms) {
      names.addAll(List.of("virtio_net", "binfmt_misc"));
      names.addAll(forFileSystem("ext4")); // for the scratch disk
    }
    for (Part part : parts) {
      FileSystemDetails fileSystem = part.details().filesystem();
      if (fileSystem != null) {
        names.addAll(forFileSystem(fileSystem.type()));
      }
    }
    return names;
  }

  /** The kernel would load the checksums and character sets on demand, but it has no modprobe. */
  private static List<String> forFileSystem(String type) {
    return switch (type) {
      case "ext2", "ext3", "ext4", "xfs" -> List.of("crc32c_generic", "fs-" + type);
      case "btrfs" -> List.of("crc32c_generic", "xxhash_generic", "blake2b_generic", "fs-btrfs");
      case "vfat", "exfat" ->
          List.of("nls_cp437", "nls_ascii", "nls_iso8859_1", "nls_utf8", "fs-" + type);
      case "ntfs" -> List.of("fuse");
      default -> type.matches("[a-z0-9]+") ? List.of("fs-" + type) : List.of();
    };
  }
}
