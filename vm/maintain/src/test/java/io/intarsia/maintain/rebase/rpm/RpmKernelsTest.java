package io.intarsia.maintain.rebase.rpm;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.maintain.rebase.StoredSystems;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RpmKernelsTest {
  @TempDir Path directory;

  @Test
  void requiresEveryBootFileThatTheKernelHasInTheBase() throws Exception {
    List<String> files =
        List.of("vmlinuz-2", "initramfs-2.img", "grub2/grub.cfg", "efi/EFI/centos/grub.cfg");
    String forEachFile = "for file in " + String.join(" ", files) + "; do ";
    try (StoredSystems systems =
        new StoredSystems(
            directory,
            forEachFile + "put boot/$file ''; : >boot/$file; done",
            "",
            forEachFile + "put boot/$file 'linux /vmlinuz-2'; done")) {
      Path root = directory.resolve("ours");
      RpmKernels kernels = new RpmKernels();
      kernels.notice("/lib/modules/2/vmlinuz");
      for (String file : files) {
        assertThatThrownBy(
                () -> kernels.requireBootFiles(systems.theirFiles(), new HostFiles(root)))
            .hasMessageContaining("/boot/" + file);
        Files.writeString(root.resolve("boot/" + file), "linux /vmlinuz-2");
      }
      kernels.requireBootFiles(systems.theirFiles(), new HostFiles(root));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "boot/loader/entries, base-6.2.conf, image-6.2.conf",
    "boot/efi/loader/entries, opensuse-6.2-1.conf, opensuse-6.2-14+3.conf",
    "efi/loader/entries, base-6.2.conf, image-6.2+2-1.conf",
    "efi/EFI/Linux, base-6.2.efi, image-6.2.efi"
  })
  void requiresAnEntryWhereTheBaseHasOne(String entries, String inBase, String inImage)
      throws Exception {
    String other = "put " + entries + "/image-16.2.conf other";
    try (StoredSystems systems =
        new StoredSystems(directory, "", other, "put " + entries + "/" + inBase + " entry")) {
      Path root = directory.resolve("ours");
      RpmKernels kernels = new RpmKernels();
      kernels.notice("/usr/lib/modules/6.2/vmlinuz");
      assertThatThrownBy(() -> kernels.requireBootFiles(systems.theirFiles(), new HostFiles(root)))
          .hasMessageContaining("an entry for 6.2 in /" + entries);
      Files.writeString(root.resolve(entries).resolve(inImage), "entry");
      kernels.requireBootFiles(systems.theirFiles(), new HostFiles(root));
    }
  }

  private record HostFiles(Path root) implements InstalledFiles {
    @Override
    public Map<String, Long> sizes(String directory) {
      File[] files = new File(root + directory).listFiles();
      return files == null
          ? Map.of()
          : Stream.of(files).collect(Collectors.toMap(File::getName, File::length));
    }

    @Override
    public @Nullable String text(String path, int maxBytes) throws IOException {
      return Files.exists(Path.of(root + path)) ? Files.readString(Path.of(root + path)) : null;
    }
  }
}
