package io.intarsia.backup.take;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.libvirt.Xml;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The domain that opens the disks of a stopped VM. */
class TransientDomainTest {
  @Test
  void copiesTheVmsCpuModeOnArm() throws IOException {
    Xml vm =
        Xml.parse(
            """
            <domain type='kvm'><os><type arch='aarch64' machine='virt'>hvm</type></os>
            <cpu mode='host-passthrough'><topology sockets='1' cores='8' threads='1'/></cpu></domain>
            """);
    Xml domain = TransientDomain.definition(new Vm("uuid", "name"), vm, List.of(), List.of());
    assertThat(domain.all("cpu")).singleElement().hasToString("<cpu mode=\"host-passthrough\"/>");
  }

  @Test
  void replacesAMachineTypeThatHasNoPciBus() throws IOException {
    Xml vm =
        Xml.parse(
            "<domain type='qemu'><os><type arch='x86_64'"
                + " machine='microvm'>hvm</type></os></domain>");
    Xml domain = TransientDomain.definition(new Vm("uuid", "name"), vm, List.of(), List.of());
    assertThat(domain.all("os/type"))
        .singleElement()
        .hasToString("<type arch=\"x86_64\">hvm</type>");
  }
}
