package io.intarsia.backup.take;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.DroppedRanges;
import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** How a backup finds the UEFI variables. */
class FirmwareTest {
  @TempDir Path home;

  @Test
  void findsVariablesInAVarstore() throws IOException {
    Xml domain = Xml.parse("<domain><os firmware='efi'><varstore path='/web.json'/></os></domain>");
    assertThat(Firmware.variablesFile(domain, new Directories("qemu:///system", Map.of())))
        .isEqualTo("/web.json");
  }

  @Test
  void findsVariablesAtTheDefaultPath() throws IOException {
    Path nvram = Files.createDirectories(home.resolve(".config/libvirt/qemu/nvram"));
    Files.writeString(nvram.resolve("web_VARS.fd"), "boot order");
    byte[] variables =
        Firmware.variables(
            Xml.parse("<domain><name>web</name><os firmware='efi'/></domain>"),
            new Directories("qemu:///session", Map.of("HOME", home.toString())),
            new BackupScope("web", Set.of(), _ -> {}, _ -> {}));
    assertThat(
            new StoredMachine(
                    "",
                    "",
                    List.of(),
                    variables,
                    false,
                    StoredMachine.Origin.UNKNOWN,
                    List.of(),
                    DroppedRanges.NONE)
                .openVariables())
        .hasContent("boot order");
  }
}
