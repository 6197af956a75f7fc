package io.intarsia.formats.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.bytes.file.FileSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backing chain of three images, copied from several directories into one. */
class MovedBackingFilesTest {
  private static final int DISK_BYTES = 65_536;

  @TempDir Path directory = Path.of("");
  private Path folder = Path.of("");
  private Path top = Path.of("");

  @BeforeEach
  void createChain() throws IOException {
    folder = Files.createDirectory(directory.resolve("my images"));
    byte[] disk = new byte[DISK_BYTES];
    disk[0] = 7;
    Files.write(folder.resolve("gold.raw"), disk);
    create("middle.qcow2", "/srv/templates/gold.raw", "raw");
    top = create("top.qcow2", "/srv/vms/middle.qcow2", "qcow2");
  }

  private Path create(String name, String backing, String format) throws IOException {
    Path image = folder.resolve(name);
    String size = "" + DISK_BYTES;
    Qemu.img(
        "create", "-q", "-f", "qcow2", "-u", "-b", backing, "-F", format, image.toString(), size);
    return image;
  }

  private DiskImage open(Path... allowed) throws IOException {
    AllowedBackingFiles files = AllowedBackingFiles.of(top, List.of(allowed));
    FileSource file = FileSource.open(top);
    try {
      return DiskImages.open(file, null, files);
    } catch (BackingNotAllowedException e) {
      throw NeededAllowedBackingFiles.all(files, e, needed -> DiskImages.open(file, null, needed));
    }
  }

  @Test
  void findsMovedFilesInAllowedDirectoryOrByFileName() throws IOException {
    Path elsewhere = Files.createDirectory(directory.resolve("bases"));
    try (DiskImage image = open(folder)) {
      assertThat(image.disk().read(0, 2)).containsExactly(7, 0);
    }
    Path base = Files.move(folder.resolve("gold.raw"), elsewhere.resolve("gold.raw"));
    try (DiskImage image = open(folder.resolve("middle.qcow2"), base)) {
      assertThat(image.disk().read(0, 2)).containsExactly(7, 0);
    }
  }

  /** Allowing a directory does not allow the targets of symlinks in it. */
  @Test
  void doesNotFollowSymlinkOutOfAllowedDirectory() throws IOException {
    Path outside = Files.move(folder.resolve("gold.raw"), directory.resolve("outside"));
    Files.createSymbolicLink(folder.resolve("gold.raw"), outside);
    assertThatThrownBy(() -> open(folder)).isInstanceOf(BackingNotAllowedException.class);
  }

  @Test
  void listsAllRequiredBackingFilesInOneMessage() throws IOException {
    assertThatThrownBy(() -> open())
        .hasMessageEndingWith(
            "add --allow-backing '%s/middle.qcow2' --allow-backing '%s/gold.raw'", folder, folder);
    Files.delete(folder.resolve("gold.raw"));
    assertThatThrownBy(() -> open())
        .hasMessageContaining("were not found: /srv/templates/gold.raw (")
        .hasMessageEndingWith("add --allow-backing '%s/middle.qcow2'", folder);
  }
}
