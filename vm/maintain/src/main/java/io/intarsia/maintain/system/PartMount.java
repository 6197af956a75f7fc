package io.intarsia.maintain.system;

import static io.intarsia.maintain.agent.SystemCallException.EINVAL;
import static io.intarsia.maintain.agent.SystemCallException.ENODEV;

import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostPackage;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.agent.RawText;
import io.intarsia.maintain.agent.SystemCallException;
import io.intarsia.maintain.backend.Backend;
import io.intarsia.maintain.backend.BackendTool;
import io.intarsia.maintain.disk.Part;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Mounts one file system read-write in a back end. */
final class PartMount {
  static final int MS_RDONLY = 1;
  static final int MS_REMOUNT = 32;

  private static final int MS_NODEV = 4;
  private static final int MS_NOATIME = 1024;
  private static final BackendTool NTFS = new BackendTool("ntfs-3g", HostPackage.NTFS_3G, 0);

  private PartMount() {}

  /**
   * The {@code directory} is the agent's path, and a null Btrfs {@code subvolume} is the default.
   *
   * @param isTemporary whether the changes are discarded after a crash
   */
  static void mount(
      Backend backend, Part part, String directory, @Nullable String subvolume, boolean isTemporary)
      throws IOException {
    String type = part.fileSystem().type();
    String device = "/dev/" + backend.device(part);
    if (type.equals("ntfs")) {
      NTFS.run(backend, "", "-o", "noatime,nodev", device, RawText.decode(directory));
      return;
    }
    try {
      backend
          .agent()
          .ownFiles()
          .call(
              Call.MOUNT,
              device,
              directory,
              type,
              MS_NODEV | MS_NOATIME,
              options(type, subvolume, isTemporary));
    } catch (SystemCallException e) {
      if (!e.is(ENODEV) || !backend.mountWithoutDriver(part, directory)) {
        throw new LibraryException(reason(e, type), e);
      }
    }
  }

  private static String reason(SystemCallException failure, String type) {
    if (failure.is(ENODEV)) {
      return "the kernel has no driver for " + type;
    }
    return failure.is(EINVAL)
        ? "its "
            + type
            + " file system is damaged, or has features that the kernel does not support"
        : failure.reason();
  }

  static String options(String type, @Nullable String subvolume, boolean isTemporary)
      throws LibraryException {
    if (subvolume != null && subvolume.contains(",")) {
      throw new LibraryException( // the rest would be options, such as other devices to mount
          "subvolume '" + subvolume + "' cannot be mounted: its name contains a comma");
    }
    List<String> options = new ArrayList<>();
    if (type.startsWith("ext")) {
      options.add("errors=remount-ro"); // an image may ask the kernel to panic instead
    }
    switch (type) {
      case "ext4" -> options.addAll(List.of("discard", "noinit_itable"));
      case "xfs" -> options.addAll(List.of("discard", "nouuid"));
      case "btrfs" -> options.add("discard=sync");
      default -> {}
    }
    if (isTemporary && type.equals("ext4")) {
      options.add("noauto_da_alloc"); // or each file that a package replaces is written at once
    }
    if (subvolume != null) {
      options.add("subvol=" + subvolume);
    }
    return RawText.encode(String.join(",", options));
  }
}
