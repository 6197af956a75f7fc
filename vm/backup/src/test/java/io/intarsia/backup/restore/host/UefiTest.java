package io.intarsia.backup.restore.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.libvirt.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UefiTest {
  private static final int VARIABLES_2M = 131_072;
  private static final int VARIABLES_4M = 540_672;

  @TempDir Path directory;
  private final HostFindings findings = new HostFindings();

  @BeforeEach
  void installFirmware() throws IOException {
    Files.write(directory.resolve("code"), new byte[(4 << 20) - VARIABLES_4M]);
  }

  private Xml domain(String loader) throws IOException {
    return Xml.parse(
        "<domain><os><loader type='pflash' secure='yes'>%s</loader></os></domain>"
            .formatted(directory.resolve(loader)));
  }

  private boolean adapt(Xml domain, long variablesBytes, String firmware) throws IOException {
    String supported =
        "<caps><arch>x86_64</arch><os><enum><value>%s</value></enum><loader><value>%s</value></loader></os></caps>"
            .formatted(firmware, directory.resolve("code"));
    return Uefi.adapt(domain, Xml.parse(supported), variablesBytes, findings);
  }

  @Test
  void installedFirmwareIsKept() throws IOException {
    Xml domain = domain("code");
    assertThat(adapt(domain, VARIABLES_4M, "efi")).isTrue();
    assertThat(domain).hasToString(domain("code").toString());
    assertThat(findings).isEqualTo(new HostFindings());
  }

  @Test
  void libvirtChoosesAReplacementForMissingFirmware() throws IOException {
    Xml domain = domain("missing");
    assertThat(adapt(domain, VARIABLES_4M, "efi")).isTrue();
    assertThat(domain.first("os/loader")).isNull();
    assertThat(domain.get("os", "firmware")).isEqualTo("efi");
    assertThat(domain.get("os/firmware/feature", "name")).isEqualTo("secure-boot");
    assertThat(findings.obstacles()).isEmpty();
    adapt(domain, VARIABLES_4M, "bios");
    assertThat(findings.obstacles()).singleElement().asString().contains("no UEFI firmware");
  }

  @Test
  void aVarstoreNeedsALibvirtThatSupportsIt() throws IOException {
    String stored =
        "<domain><os><loader type='rom'>%s</loader><varstore path='/web.json'/></os></domain>"
            .formatted(directory.resolve("code"));
    Xml supported =
        Xml.parse("<caps><arch>x86_64</arch><os><varstore supported='yes'/></os></caps>");
    Xml domain = Xml.parse(stored);
    assertThat(Uefi.adapt(domain, supported, 1000, findings)).isTrue();
    assertThat(domain).hasToString(Xml.parse(stored).toString());

    assertThat(adapt(domain, 1000, "efi")).isFalse();
    assertThat(domain.first("os/varstore")).isNull();
    assertThat(domain.get("os", "firmware")).isEqualTo("efi");
    assertThat(findings.changes()).contains(Uefi.RESET);
  }

  @Test
  void resetsVariablesIfTheFlashSizeDiffers() throws IOException {
    assertThat(adapt(domain("code"), VARIABLES_2M, "efi")).isFalse();
    assertThat(findings.changes()).anyMatch(change -> change.contains("reset"));
  }
}
