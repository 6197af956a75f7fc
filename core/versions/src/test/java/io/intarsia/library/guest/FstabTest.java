package io.intarsia.library.guest;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FstabTest {
  private static final String UUID = "6f1a7f2e-0000-4000-8000-000000000001";

  @Test
  void findsSubvolumesOfOneFileSystem() {
    String text =
        """
        # comment
        UUID=6F1A7F2E-0000-4000-8000-000000000001 /     btrfs subvol=@,compress=zstd 0 0
        /dev/sda2\t/home\tbtrfs\tdefaults,subvol=/@home\t0\t0
        UUID=00000000-0000-4000-8000-000000000002 /data btrfs subvol=data 0 0
        UUID=6f1a7f2e-0000-4000-8000-000000000001 /plain btrfs defaults 0 0
        /dev/sda1 /boot ext4 defaults 0 0
        #UUID=6f1a7f2e-0000-4000-8000-000000000001 /home btrfs subvol=old 0 0
        nonsense
        """;
    assertThat(Fstab.subvolumes(text, UUID)).isEqualTo(Map.of("/", "/@", "/home", "/@home"));
  }

  @ParameterizedTest
  @CsvSource({
    "UUID=A-B, true",
    "/dev/disk/by-uuid/a-b, true",
    "'LABEL=\"boot\"', true",
    "PARTUUID=C-D, true",
    "PARTLABEL=EFI, true",
    "/dev/vg-0/usr, true",
    "/dev/mapper/vg--0-usr, true",
    "/dev/disk/by-id/dm-name-vg--0-usr, true",
    "/dev/disk/by-id/dm-uuid-LVM-groupcd, true",
    "UUID=c-d, false",
    "LABEL=EFI, false",
    "/dev/mapper/vg-0-usr, false",
  })
  void matchesADeviceByAnyOfItsNames(String device, boolean isFound) {
    assertThat(Fstab.read(device + " /my\\040disk/ ext4"))
        .singleElement()
        .returns("/my disk", Fstab.Line::directory)
        .returns(isFound, line -> line.isOn("vg-0/usr", "c-d", "EFI", "a-b", "boot"));
  }

  @ParameterizedTest
  @CsvSource({
    "/dev/md0, md/0, true",
    "/dev/md/0, md/0, true",
    "/dev/md0p1, md/0/p1, true",
    "/dev/disk/by-id/md-uuid-a:b, md/0, true",
    "/dev/md1, md/0, false",
    "/dev/md0, md/0/p1, false",
  })
  void findsRaidArraysByTheirDeviceNames(String device, String place, boolean isFound) {
    assertThat(Fstab.read(device + " /data ext4"))
        .singleElement()
        .returns(isFound, line -> line.isOn(place, "a:b", null, null, null));
  }
}
