package io.intarsia.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.DroppedRanges;
import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.formats.image.Attachment;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where a restore puts the TPM state and CD-ROM images. */
class NewDeviceFilesTest {
  private static final String DOMAIN =
      """
      <domain><uuid>old</uuid><devices><tpm><backend type='emulator'/></tpm>
      <disk device='cdrom'><target dev='sda'/></disk></devices></domain>
      """;

  @TempDir Path home;
  private final List<String> warnings = new ArrayList<>();

  private void restore(String contents, boolean succeeds) throws IOException {
    List<Attachment> files =
        Stream.of("tpm2-00.permall", "cdrom-sda.iso")
            .map(name -> new Attachment(name, contents.getBytes(StandardCharsets.UTF_8)))
            .toList();
    StoredMachine machine =
        new StoredMachine(
            DOMAIN,
            "",
            List.of(),
            null,
            false,
            StoredMachine.Origin.UNKNOWN,
            files,
            DroppedRanges.NONE);
    Directories directories = new Directories("qemu:///session", Map.of("HOME", home.toString()));
    RestoreTargets targets = RestoreTargets.of("web", machine, true, home, home);
    try (Undo undo = new Undo(warnings::add)) {
      NewDeviceFiles.of(machine, Xml.parse(DOMAIN), "new", targets, directories)
          .write(undo, warnings::add);
      if (succeeds) {
        undo.keepAll();
      }
    }
  }

  @Test
  void createsPrivateFilesAndNeverOverwrites() throws IOException {
    restore("first", true);
    assertThat(warnings).isEmpty();
    restore("second", true);
    restore("third", false);
    String tpms = ".config/libvirt/qemu/swtpm/";
    assertThat(home.resolve(tpms + "new/tpm2/tpm2-00.permall")).hasContent("second");
    assertThat(home.resolve(tpms + "new.old-2")).doesNotExist();
    for (String name : List.of(tpms + "new.old-1/tpm2/tpm2-00.permall", "web-sda.iso")) {
      assertThat(home.resolve(name)).hasContent("first");
      assertThat(Files.getPosixFilePermissions(home.resolve(name)))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
    assertThat(home.resolve("web-sda-2.iso")).hasContent("second");
    assertThat(warnings.getFirst()).contains("an earlier VM with the same UUID", "new.old-1");
  }

  @Test
  void removesItsFilesIfTheRestoreFails() throws IOException {
    restore("first", false);
    assertThat(home).isEmptyDirectory();
  }
}
