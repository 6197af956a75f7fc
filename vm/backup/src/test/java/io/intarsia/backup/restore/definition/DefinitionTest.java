package io.intarsia.backup.restore.definition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.backup.libvirt.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a restore adapts a stored domain definition. */
class DefinitionTest {
  private static final String UUID = "0b7c1a52-3f0e-4d0c-9a51-6c1f6f1f0001";
  private static final String MAC = "52:54:00:aa:bb:01";
  private static final String NIC =
      "<interface type='bridge'><mac address='" + MAC + "'/><source bridge='br0'/></interface>";
  private static final Host EMPTY = new Host(Set.of(), Set.of(), Set.of(), Set.of("/usr/bin/qemu"));
  private static final Host WITH_ORIGINAL =
      new Host(Set.of("web"), Set.of(UUID), Set.of(MAC), EMPTY.emulators());

  @TempDir Path directory;

  private static String domain(String top, String devices) {
    return """
    <domain type='kvm' id='7' xmlns:qemu='http://libvirt.org/schemas/domain/qemu/1.0'>
      <name>web</name><uuid>%s</uuid>%s
      <devices>
        <disk type='block' device='lun' sgio='filtered'>
          <driver name='qemu' type='raw' discard='unmap'/>
          <auth username='old'/><source dev='/dev/old'/><encryption format='luks'/>
          <backingStore type='file'><source file='/old'/></backingStore><mirror file='/old'/>
          <target dev='sda' bus='scsi'/><serial>a/b</serial><wwn>5000c50015ea71ac</wwn>
          <boot order='1'/><blockio logical_block_size='4096'/><shareable/>
          <address type='drive' unit='3'/>
        </disk>%s
      </devices>
    </domain>
    """
        .formatted(UUID, top, devices);
  }

  private static Definition restore(String stored, Host host, boolean trusted) throws IOException {
    Definition.Storage storage =
        new Definition.Storage(
            Map.of("sda", new DiskSource.File(Path.of("/new/web.qcow2"))),
            stored.contains("<nvram") ? Path.of("/new/web.fd") : null,
            Map.of(),
            Map.of(),
            Map.of());
    Identity identity = Identity.of(Xml.parse(stored), Xml.parse(stored), host, null, false);
    return Definition.of(stored, identity, storage, host, trusted);
  }

  private Path file(String name, String mode) throws IOException {
    Path file = Files.writeString(directory.resolve(name), "bytes");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
  }

  @Test
  void replacesTheDiskSourceButKeepsGuestVisibleSettings() throws IOException {
    Definition restored = restore(domain("", ""), EMPTY, false);
    Xml disk = Xml.parse(restored.text()).all("devices/disk").getFirst();
    assertThat(disk.children().stream().map(Xml::name))
        .containsExactly(
            "driver", "target", "serial", "wwn", "boot", "blockio", "address", "source");
    assertThat(disk.attributes()).isEqualTo(Map.of("type", "file", "device", "disk"));
    assertThat(disk.get("source", "file")).isEqualTo("/new/web.qcow2");
    assertThat(disk.get("driver", "type")).isEqualTo("qcow2");
    assertThat(disk.get("driver", "discard")).isEqualTo("unmap");
    assertThat(restored.notes())
        .hasSize(2)
        .asString()
        .contains("disk sda was encrypted", "pass-through");
  }

  @Test
  void aLiveImagePausesTheVmOnErrors() throws IOException {
    String stored = domain("", "");
    Map<String, DiskSource> disks = Map.of("sda", new DiskSource.Live("web", Path.of("/socket")));
    var storage = new Definition.Storage(disks, null, Map.of(), Map.of(), Map.of());
    Identity identity = Identity.of(Xml.parse(stored), Xml.parse(stored), EMPTY, null, false);
    Xml vm = Xml.parse(Definition.of(stored, identity, storage, EMPTY, false).text());
    assertThat(vm.all("devices/disk/driver").getFirst().attributes())
        .containsEntry("error_policy", "stop")
        .containsEntry("rerror_policy", "stop");
  }

  @Test
  void keepsIdentityAndDevicesIfTheOriginalIsGone() throws IOException {
    String devices =
        NIC
            + """
            <emulator>/usr/bin/qemu</emulator><vsock><cid auto='no' address='9'/></vsock>
            <graphics type='vnc' port='5907' autoport='no' passwd='a/b'/>
            <rng model='virtio'><backend model='random'>/dev/urandom</backend></rng>
            <channel type='spicevmc'><target type='virtio' name='com.redhat.spice.0'/></channel>
            <redirdev bus='usb' type='spicevmc'/><disk device='cdrom'><target dev='sdb'/></disk>
            """;
    Definition restored = restore(domain("<genid>" + UUID + "</genid>", devices), EMPTY, false);
    Xml vm = Xml.parse(restored.text());
    assertThat(vm.text("name")).isEqualTo("web");
    assertThat(vm.text("uuid")).isEqualTo(UUID);
    assertThat(vm.text("genid")).hasSize(36).isNotEqualTo(UUID);
    for (Xml device : Xml.parse("<devices>" + devices + "</devices>").children()) {
      assertThat(restored.text()).contains(device.toString());
    }
    assertThat(restored.granted()).containsExactly("network br0");
    assertThat(restored.disconnectedMacs()).isEmpty();
  }

  @Test
  void replacesUniqueIdentifiersIfTheOriginalExists() throws IOException {
    String top = "<sysinfo><system><entry name='uuid'>" + UUID + "</entry></system></sysinfo>";
    String devices =
        NIC
            + "<vsock><cid auto='no' address='4711'/></vsock>"
            + "<graphics type='spice' port='5907' tlsPort='5908' websocket='5909' autoport='no'/>";
    Definition restored = restore(domain(top, devices), WITH_ORIGINAL, true);
    Xml vm = Xml.parse(restored.text());
    assertThat(restored.text())
        .containsOnlyOnce(UUID)
        .doesNotContain(">" + UUID, MAC, "\"4711\"", "\"590");
    assertThat(vm.text("name")).isEqualTo("web-restored");
    assertThat(vm.text("sysinfo/system/entry")).isEqualTo(vm.text("uuid"));
    assertThat(vm.get("devices/graphics", "autoport")).isEqualTo("yes");
    assertThat(vm.get("devices/interface/link", "state")).isEqualTo("down");
    assertThat(restored.disconnectedMacs())
        .containsExactly(vm.get("devices/interface/mac", "address"));
  }

  @Test
  void recognizesTheOriginalByNameOrUuid() throws IOException {
    Xml stored = Xml.parse(domain("", ""));
    Host renamed = new Host(Set.of("www"), Set.of(UUID), Set.of(), Set.of());
    Host replaced = new Host(Set.of("web", "web-restored"), Set.of(), Set.of(), Set.of());
    assertThat(Identity.of(stored, stored, renamed, null, false).uuid()).isNotEqualTo(UUID);
    assertThat(Identity.of(stored, stored, replaced, null, false).name())
        .isEqualTo("web-restored-2");
    assertThat(Identity.of(stored, stored, EMPTY, "www", false))
        .isEqualTo(new Identity("www", UUID, false, null));
    assertThatThrownBy(() -> Identity.of(stored, stored, renamed, "www", false))
        .hasMessageContaining("exists");
  }

  @Test
  void replacesAMacAddressUsedByAnotherVm() throws IOException {
    Host other = new Host(Set.of("db"), Set.of(), Set.of(MAC), Set.of());
    Definition restored = restore(domain("", NIC), other, false);
    assertThat(restored.text()).contains(UUID).doesNotContain(MAC);
    assertThat(restored.notes()).anyMatch(note -> note.contains("another VM"));
  }

  @Test
  void aCopyOnAnotherHostKeepsOnlyTheNameAndRecordsItsOriginal() throws IOException {
    Xml domain = Xml.parse(domain("", ""));
    Identity.of(domain, domain, EMPTY, null, true).writeInto(domain);
    assertThat(domain.text("name")).isEqualTo("web");
    assertThat(domain.text("uuid")).isNotEqualTo(UUID);
    assertThat(Identity.originalOf(Xml.parse(domain.toString()))).isEqualTo(UUID);
  }

  @Test
  void keepsTheAddressButNoLinkIfTheOriginalMayRunElsewhere() throws IOException {
    Definition restored = restore(domain("", NIC), EMPTY, false).disconnectedFrom("kvm1");
    assertThat(restored.disconnectedMacs()).containsExactly(MAC);
    assertThat(Xml.parse(restored.text()).get("devices/interface/link", "state")).isEqualTo("down");
    assertThat(restored.notes()).anyMatch(note -> note.contains("kvm1"));
  }

  /** Each names {@code /dev/null}, which stands for anything that exists on the host. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "<serial type='file'><source path='/dev/null'/></serial>",
        "<console type='pty'><log file='/dev/null'/></console>",
        "<channel type='unix'><source mode='bind' path='/dev/null'/><target"
            + " type='virtio'/></channel>",
        "<parallel type='tcp'><source host='/dev/null' service='7'/></parallel>",
        "<graphics type='vnc' socket='/dev/null'><listen socket='/dev/null'/></graphics>",
        "<disk type='block' device='disk'><source dev='/dev/null'/><target dev='vdb'/></disk>",
        "<disk type='file' device='floppy'><source file='/dev/null'/><target dev='fda'/></disk>",
        "<disk type='network'><source protocol='rbd' name='/dev/null'/><target dev='vdb'/></disk>",
        "<filesystem><source dir='/dev/null'/><target dir='share'/></filesystem>",
        "<hostdev type='usb'><source><vendor id='/dev/null'/></source></hostdev>",
        "<interface type='vhostuser'><source type='unix' path='/dev/null'/></interface>",
        "<interface type='bridge'><source bridge='br0'/><target dev='/dev/null'/></interface>",
        "<interface type='direct'><source dev='/dev/null' mode='passthrough'/></interface>",
        "<tpm><backend type='passthrough'><device path='/dev/null'/></backend></tpm>",
        "<input type='evdev'><source dev='/dev/null'/></input>",
        "<memory model='nvdimm'><source><path>/dev/null</path></source></memory>",
        "<shmem name='/dev/null'/>",
        "<future><place>/dev/null</place></future>"
      })
  void keepsExclusiveDevicesOnlyIfTrustedAndTheOriginalIsGone(String device) throws IOException {
    String stored = domain("", device);
    assertOmitted(restore(stored, EMPTY, false), "requires --trust");
    assertOmitted(restore(stored, WITH_ORIGINAL, true), "in use by the original VM");
    assertGranted(restore(stored, EMPTY, true));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<qemu:commandline><qemu:arg value='/dev/null'/></qemu:commandline>",
        "<commandline xmlns='urn:any'><arg value='/dev/null'/></commandline>",
        "<seclabel type='static' model='dac'><label>/dev/null</label></seclabel>",
        "<devices><emulator>/dev/null</emulator></devices>",
        "<devices><interface type='user'><script path='/dev/null'/></interface></devices>",
        "<devices><filesystem><source dir='/dev/null'/><readonly/></filesystem></devices>",
        "<devices><disk type='block' device='cdrom'><source dev='/dev/null'/></disk></devices>"
      })
  void keepsHostAccessOnlyIfTrusted(String part) throws IOException {
    assertOmitted(restore(domain(part, ""), EMPTY, false), "requires --trust");
    assertGranted(restore(domain(part, ""), WITH_ORIGINAL, true));
  }

  private static void assertOmitted(Definition restored, String reason) {
    assertThat(restored.text()).doesNotContain("/dev/null");
    assertThat(restored.notes())
        .anyMatch(note -> note.contains(reason) && note.contains("/dev/null"));
  }

  private static void assertGranted(Definition restored) {
    assertThat(restored.text()).contains("/dev/null");
    assertThat(restored.granted()).anyMatch(what -> what.contains("/dev/null"));
  }

  @Test
  void keepsACdRomImageOnlyIfItIsWorldReadable() throws IOException {
    String drive =
        "<disk type='file' device='cdrom'><driver type='raw'/><source file='%s'/>"
            + "<target dev='sdb'/><readonly/></disk>";
    Path readable = file("open.iso", "rw-r--r--");
    Definition kept = restore(domain("", drive.replace("%s", readable.toString())), EMPTY, false);
    assertThat(kept.granted()).containsExactly("CD-ROM sdb " + readable);
    for (Path other : Set.of(file("private.iso", "rw-------"), directory.resolve("gone.iso"))) {
      Definition restored =
          restore(domain("", drive.replace("%s", other.toString())), EMPTY, false);
      assertThat(restored.text()).contains("sdb").doesNotContain(".iso");
      assertThat(restored.notes()).anyMatch(note -> note.contains(other.toString()));
    }
  }

  @Test
  void givesTheFirmwareANewNvramFile() throws IOException {
    String os =
        "<os><loader type='pflash'>"
            + file("code.fd", "rw-r--r--")
            + "</loader><nvram type='file' template='/gone'><source file='/old.fd'/></nvram></os>";
    Xml vm = Xml.parse(restore(domain(os, ""), EMPTY, false).text());
    assertThat(vm.all("os/nvram").getFirst()).hasToString("<nvram>/new/web.fd</nvram>");
    assertThat(vm.get("os/loader", "readonly")).isEqualTo("yes");
  }

  @Test
  void rejectsUntrustedElementsThatCannotBeOmitted() throws IOException {
    String kernel = "<os><kernel>" + file("kernel", "rw-------") + "</kernel></os>";
    assertThatThrownBy(() -> restore(domain(kernel, ""), EMPTY, false))
        .hasMessageContaining("--trust");
    assertThat(restore(domain(kernel, ""), EMPTY, true).text()).contains("<kernel>");
    String prefixed = "<serial type='pty'><qemu:log file='/dev/null'/></serial>";
    assertThatThrownBy(() -> restore(domain("", prefixed), EMPTY, false))
        .hasMessageContaining("namespace");
  }

  @Test
  void addsAStoredDiskMissingFromTheDefinition() throws IOException {
    Definition restored = restore(domain("", "").replace("sda", "sdb"), EMPTY, false);
    Xml disk = Xml.parse(restored.text()).all("devices/disk").getLast();
    assertThat(disk.get("target", "dev")).isEqualTo("sda");
    assertThat(disk.get("source", "file")).isEqualTo("/new/web.qcow2");
    assertThat(restored.notes()).anyMatch(note -> note.contains("sda was added"));
  }

  @Test
  void stillDetectsTheOriginalAfterNameAndUuidAreEdited() throws IOException {
    Xml stored = Xml.parse(domain("", ""));
    String other = UUID.replace("0001", "0002");
    Xml edited = Xml.parse(domain("", "").replace(">web<", ">www<").replace(UUID, other));
    assertThat(Identity.of(stored, edited, WITH_ORIGINAL, null, false))
        .isEqualTo(new Identity("www", other, true, UUID));
  }
}
