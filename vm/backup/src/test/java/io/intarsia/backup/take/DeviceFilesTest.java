package io.intarsia.backup.take;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.catalog.Gap;
import io.intarsia.formats.image.Attachment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which TPM states and CD-ROM images a backup stores, and when it warns. */
class DeviceFilesTest {
  private static final String TPM = "<tpm><backend type='emulator' version='2.0'/></tpm>";

  @TempDir Path home;
  private final List<String> warnings = new ArrayList<>();

  private final List<Gap> gaps = new ArrayList<>();

  private List<String> stored(String devices) throws IOException {
    return stored("", devices, Set.of());
  }

  private List<String> stored(String os, String devices, Set<String> excluded) throws IOException {
    Xml domain =
        Xml.parse(
            "<domain><uuid>id</uuid><os>%s</os><devices>%s</devices></domain>"
                .formatted(os, devices));
    Directories directories = new Directories("qemu:///session", Map.of("HOME", home.toString()));
    BackupScope scope = new BackupScope("web", excluded, gaps::add, warnings::add);
    return new DeviceFiles(new Virsh("test:///default"), directories, scope)
        .read(domain, domain).stream().map(Attachment::name).toList();
  }

  private Path state(String directory, String file) throws IOException {
    return Files.createDirectories(home.resolve(".config/libvirt/qemu/swtpm/id/" + directory))
        .resolve(file);
  }

  private String drive(String target, String format, int bytes) throws IOException {
    return "<disk device='cdrom'><driver type='%s'/><source file='%s'/><target dev='%s'/></disk>"
        .formatted(format, Files.write(home.resolve(target), new byte[bytes]), target);
  }

  @Test
  void storesEncryptedTpmStateWithAWarning() throws IOException {
    Files.writeString(state("tpm1.2", "tpm-00.permall"), "keys");
    String backend = "<backend type='emulator' version='1.2'><encryption secret='s1'/></backend>";
    assertThat(stored("<tpm>" + backend + "</tpm>")).containsExactly("tpm-00.permall");
    assertThat(warnings).singleElement().asString().contains("libvirt secret s1");
  }

  @Test
  void onlyAnUnreadableTpmStateIsAGap() throws IOException {
    assertThat(stored(TPM)).isEmpty();
    Path other = Files.writeString(home.resolve("other"), "private");
    Files.createSymbolicLink(state("tpm2", "tpm2-00.permall"), other);
    assertThat(stored(TPM)).isEmpty();
    assertThat(stored("<tpm><backend type='passthrough'/></tpm>")).isEmpty();
    assertThat(warnings).hasSize(2).allMatch(each -> each.contains("TPM state is not backed up"));
    assertThat(gaps).map(Gap::acceptance).containsExactly("--exclude web:tpm");
  }

  @Test
  void aMissingBootFileIsAGapUnlessItIsExcluded() throws IOException {
    String os =
        "<kernel>%s</kernel><initrd>%s/gone</initrd>"
            .formatted(Files.write(home.resolve("vmlinuz"), new byte[2 << 20]), home);
    assertThat(stored(os, "", Set.of("initrd"))).containsExactly("kernel");
    assertThat(gaps).isEmpty();
    assertThat(stored(os, "", Set.of())).containsExactly("kernel");
    assertThat(gaps).map(Gap::name).containsExactly("initrd");
  }

  @Test
  void storesOnlySmallRawCdRomImages() throws IOException {
    String drives =
        drive("sda", "raw", 1 << 20)
            + drive("sdb", "raw", (1 << 20) + 1)
            + drive("sdc", "qcow2", 9);
    assertThat(stored(drives)).containsExactly("cdrom-sda.iso");
    assertThat(warnings).isEmpty();
  }
}
