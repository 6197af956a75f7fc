package io.intarsia.maintain.backend.vm;

import io.intarsia.library.host.HostPackage;
import io.intarsia.library.host.HostProgram;
import io.intarsia.maintain.agent.Call;
import io.intarsia.maintain.backend.Backend;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The VM's space for packages and their lists: a sparse file, which the host never reads. */
final class ScratchDisk {
  private static final String DIRECTORY = "/scratch";

  /** This also bounds what an image's programs can write to the host's temporary directory. */
  private static final String SIZE = "32G";

  private final String device;
  private boolean isMounted;

  ScratchDisk(Path directory, VmCommand command) throws IOException {
    Path file = directory.resolve("scratch.raw");
    HostProgram.run(
        List.of(
            HostFiles.program("mke2fs", HostPackage.E2FSPROGS).toString(),
            "-qt",
            "ext4",
            "-O",
            "^has_journal,^resize_inode,sparse_super2",
            "-E",
            "lazy_itable_init,nodiscard",
            file.toString(),
            SIZE));
    this.device = command.addScratch(file);
  }

  /** Returns the mount point. */
  String mount(Backend vm) throws IOException {
    if (!isMounted) {
      vm.agent()
          .ownFiles()
          .call(Call.MOUNT, "/dev/" + device, DIRECTORY, "ext4", 0, "noinit_itable");
      isMounted = true;
    }
    return DIRECTORY;
  }
}
