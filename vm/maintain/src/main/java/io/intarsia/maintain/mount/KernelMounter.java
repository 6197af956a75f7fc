package io.intarsia.maintain.mount;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Mounts block devices as root. If other users can reach the mount, setuid is disabled. */
record KernelMounter(boolean isPublic) implements PartMounter {

  @Override
  public void mount(Path device, String type, Path directory, @Nullable String subvolume)
      throws IOException {
    if (subvolume != null && subvolume.contains(",")) {
      throw new LibraryException( // the rest would be options, such as other devices to mount
          "subvolume '" + subvolume + "' cannot be mounted: its name contains a comma");
    }
    List<String> options = new ArrayList<>(List.of("noatime", "nodev"));
    if (isPublic) {
      options.add("nosuid");
    }
    if (type.startsWith("ext")) {
      options.add("errors=remount-ro"); // an image may ask the kernel to panic instead
    }
    switch (type) {
      case "ext4" -> options.addAll(List.of("discard", "noinit_itable"));
      case "xfs" -> options.addAll(List.of("discard", "nouuid"));
      case "btrfs" -> options.add("discard=sync");
      default -> {}
    }
    if (subvolume != null) {
      options.add("subvol=" + subvolume);
    }
    HostProgram.run(
        List.of(
            "mount",
            "-t",
            type,
            "-o",
            String.join(",", options),
            "--",
            device.toString(),
            directory.toString()));
  }
}
