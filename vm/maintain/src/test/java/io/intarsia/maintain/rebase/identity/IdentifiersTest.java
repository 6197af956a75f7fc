package io.intarsia.maintain.rebase.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.StoredPlace;
import io.intarsia.library.view.VersionDetails.PartitionDetails;
import io.intarsia.maintain.rebase.StoredSystems;
import io.intarsia.maintain.rebase.files.SystemFiles;
import io.intarsia.maintain.rebase.layout.DiskLayout;
import io.intarsia.maintain.rebase.layout.GuestSystem;
import io.intarsia.maintain.rebase.layout.GuestVolume;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The spellings of identifiers. {@code RebuiltBaseTest} has them on real disks. */
class IdentifiersTest {
  /** A path, the base's text and the image's. */
  private static final String CASES =
      """
      /etc/a | LABEL=old LABEL="old" LABEL=older old | LABEL=my\\040root LABEL="my root" LABEL=older old
      /etc/a | /dev/disk/by-label/old | /dev/disk/by-label/my\\x20root
      /etc/a | /dev/vda2 /dev/vda20 /dev/vdb2 (hd0,msdos2) | /dev/vda1 /dev/vda20 /dev/vdb2 (hd0,msdos1)
      /etc/a | PARTUUID=0000BBBB-02 | PARTUUID=0000AAAA-01
      /etc/a | dev-disk-by\\x2duuid-bbbb\\x2d0001.swap | dev-disk-by\\x2duuid-aaaa\\x2d0001.swap
      /etc/a | /dev/md/1 /dev/md1 /dev/md10 UUID=bbbb:bbbb | /dev/md/0 /dev/md0 /dev/md10 UUID=aaaa:aaaa
      /etc/a | /dev/b-vg/home /dev/mapper/b--vg-home rd.lvm.vg=b-vg | /dev/a/home /dev/mapper/a-home rd.lvm.vg=a
      /etc/a | LABEL=home | UUID=aaaa-0003
      /srv/a | LABEL=old /dev/vda2 bbbb-0001 | LABEL=old /dev/vda2 aaaa-0001
      /etc/hosts | debian.lan debian deb.debian.org debian-2 | web.lan web deb.debian.org debian-2
      /etc/os-release | ID=debian | ID=debian
      """;

  @Test
  void translatesEachSpellingAndNothingElse(@TempDir Path directory) throws Exception {
    try (StoredSystems systems =
        new StoredSystems(directory, "put etc/hostname debian", "put etc/hostname web", "")) {
      GuestSystem base =
          system(
              systems.theirFiles(),
              volume("p2", "bbbb-0001", "old", "0000bbbb-02"),
              volume("md/1", "bbbb-0002", "", "bbbb:bbbb"),
              volume("b-vg/home", "bbbb-0003", "home", "LV-B"));
      GuestSystem image =
          system(
              systems.ourFiles(),
              volume("p1", "aaaa-0001", "my root", "0000aaaa-01"),
              volume("md/0", "aaaa-0002", "", "aaaa:aaaa"),
              volume("a/home", "aaaa-0003", "", "LV-A"));
      Identifiers identifiers = new Identifiers(base, image, base);

      assertThat(CASES.lines().map(line -> line.split(" \\| ", -1)))
          .allSatisfy(row -> assertThat(identifiers.translate(row[0], row[1])).isEqualTo(row[2]));
    }
  }

  private static GuestSystem system(
      SystemFiles files, GuestVolume root, GuestVolume data, GuestVolume home) throws Exception {
    var mounts = new TreeMap<>(Map.of("/", root, "/srv", data, "/home", home));
    DiskLayout layout = new DiskLayout("mbr", List.of(root, data, home), mounts, Map.of());
    return new GuestSystem(ImageReference.parse("any@1"), layout, files);
  }

  private static GuestVolume volume(String name, String uuid, String label, String deviceUuid) {
    StoredPlace.Kind kind =
        name.contains("/") ? StoredPlace.Kind.VOLUME : StoredPlace.Kind.PARTITION;
    PartitionDetails details =
        new PartitionDetails(
            name, kind, null, 0, "", null, null, List.of(), null, false, null, null);
    return new GuestVolume(details, "ext4", uuid, label, deviceUuid);
  }
}
