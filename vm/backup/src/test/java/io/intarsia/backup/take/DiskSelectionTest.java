package io.intarsia.backup.take;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.catalog.Gap;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** Which of a VM's disks are gaps. */
class DiskSelectionTest {
  private static final String SYSTEM =
      "<disk device='disk'><source file='/a'/><target dev='vda'/><alias"
          + " name='virtio-disk0'/></disk>";

  private static List<String> gaps(Xml state, Xml definition, String backends) throws IOException {
    List<Gap> gaps = new ArrayList<>();
    var survey =
        new VmSurvey(
            state,
            definition,
            ForeignDisks.of(state, JsonMapper.shared().readTree(backends.replace('\'', '"'))));
    var scope = new BackupScope("web", Set.of("excluded"), gaps::add, _ -> {});
    DiskSelection.of(new Virsh("test:///default"), new Vm("id", "web"), survey, scope);
    return gaps.stream().map(Gap::name).toList();
  }

  private static Xml domain(boolean isRunning, String devices, String arguments)
      throws IOException {
    String words =
        Stream.of(arguments.split(" ", -1))
            .map("<qemu:arg value='%s'/>"::formatted)
            .collect(Collectors.joining());
    return Xml.parse(
        "<domain id='%s' xmlns:qemu='q'><devices>%s</devices><qemu:commandline>%s</qemu:commandline></domain>"
            .formatted(isRunning ? "1" : "", SYSTEM + devices, words));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -drive file=/d,if=none,id=nvme0 -device nvme,drive=nvme0                | nvme0
          -drive file=/srv/a,,b.raw,if=virtio --hdb /srv/c.raw                    | a-b.raw c.raw
          -blockdev driver=file,filename=/d,node-name=f -blockdev raw,file=f,node-name=top | top
          -blockdev {"driver":"raw","node-name":"j","file":{"driver":"file","filename":"/d"}} | j
          -device vhost-user-blk-pci,chardev=spdk                                 | spdk
          -drive file=/d,id=excluded -drive if=none,id=empty -drive driver=null-co |
          -cdrom /c -drive file=/c,media=cdrom -drive file=/c,id=c -device ide-cd,drive=c |
          -drive if=pflash,readonly=on,file=/code -cpu host -device virtio-rng     |
          """)
  void findsTheDisksInQemuArguments(String arguments, @Nullable String expected)
      throws IOException {
    Xml domain = domain(false, "", arguments);
    assertThat(String.join(" ", gaps(domain, domain, "[]")))
        .isEqualTo(expected == null ? "" : expected);
  }

  @Test
  void accountsOnceForEachDiskThatQemuHasOpen() throws IOException {
    Xml domain = domain(true, "", "-hdb /b.raw");
    String backends =
        """
        [{'qdev':'/machine/peripheral/virtio-disk0/virtio-backend','inserted':{'node-name':'#block1','file':'/a'}},
         {'qdev':'fdc0-0-0','removable':true,'inserted':{'node-name':'libvirt-2-format','file':'/f'}},
         {'device':'ide0-hd1','inserted':{'node-name':'#block2','file':'/b.raw'}},
         {'device':'cd','removable':true,'inserted':{'ro':true,'file':'/c.iso'}},
         {'device':'empty'},
         {'device':'','qdev':'late','inserted':{'node-name':'plugged','file':'/p'}}]
        """;
    assertThat(gaps(domain, domain, backends)).containsExactly("b.raw", "plugged");
  }

  @Test
  void passThroughIsAGapWhileTheGuestCanWrite() throws IOException {
    String lun = "<disk device='lun'><source dev='/l'/><target dev='sda'/></disk>";
    Xml stopped = domain(false, lun, "");
    assertThat(gaps(stopped, stopped, "[]")).isEmpty();
    assertThat(gaps(domain(true, lun, ""), stopped, "[]")).containsExactly("sda");
    Xml hostDevices = domain(false, "<hostdev type='usb'/><hostdev type='scsi'/>", "");
    assertThat(gaps(hostDevices, hostDevices, "[]")).containsExactly("hostdev1");
  }

  @Test
  void aDiskThatIsNotAttachedYetIsAGapIfItExists() throws IOException {
    String disks =
        """
        <disk device='disk'><source file='/b'/><target dev='vdb'/></disk>
        <disk device='disk'><source file='/no/where' startupPolicy='optional'/><target dev='vdc'/></disk>
        <disk device='cdrom'><source file='/c.iso'/><target dev='sda'/></disk>
        """;
    assertThat(gaps(domain(true, "", ""), domain(false, disks, ""), "[]")).containsExactly("vdb");
  }
}
