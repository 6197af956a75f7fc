package io.intarsia.maintain.rebase;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RpmKernelsTest {
  @TempDir Path directory;

  @Test
  void requiresEveryBootFileThatTheKernelHasInTheBase() throws Exception {
    List<String> files =
        List.of("vmlinuz-2", "initramfs-2.img", "grub2/grub.cfg", "efi/EFI/centos/grub.cfg");
    String each = "for file in " + String.join(" ", files) + "; do ";
    try (StoredSystems systems =
        new StoredSystems(
            directory,
            each + "put boot/$file ''; : >boot/$file; done",
            "",
            each + "put boot/$file 'linux /vmlinuz-2'; done")) {
      Path root = directory.resolve("ours");
      RpmKernels kernels = new RpmKernels();
      kernels.notice("/lib/modules/2/vmlinuz");
      for (String file : files) {
        assertThatThrownBy(() -> kernels.requireBootFiles(systems.theirFiles(), root))
            .hasMessageContaining("/boot/" + file);
        Files.writeString(root.resolve("boot/" + file), "linux /vmlinuz-2");
      }
      kernels.requireBootFiles(systems.theirFiles(), root);
    }
  }
}
