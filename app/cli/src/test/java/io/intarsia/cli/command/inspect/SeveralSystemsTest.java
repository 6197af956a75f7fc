package io.intarsia.cli.command.inspect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.bytes.MemorySource;
import io.intarsia.cli.DiskScript;
import io.intarsia.cli.Run;
import io.intarsia.formats.image.Attachment;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.checkin.CheckInRequest;
import io.intarsia.library.checkin.GivenMachine;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.reference.ImageReference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** The choice among the systems of a version, and the devices that their fstab files name. */
@Tag("slow")
class SeveralSystemsTest {
  private static final String DISKS =
      """
      fs() { ext4 $1; e2label $1.fs $1; disk $1 $1.fs,83; }
      root() { system $1 $2; put $1/etc/fstab "$3 / ext4" "${@:4}"; mkdir -p $1/srv; fs $1; }
      menu() { put $1/grub/grub.cfg 'menuentry Linux {' "linux /k root=$2" '}'; }
      boot() { menu boot $2; ext4 boot; disk $1 boot.fs,83 "${@:3}"; }
      root a 13 LABEL=a; root b 12 LABEL=b; root copy 12 LABEL=a; disk ab a.fs,83 b.fs,83
      boot to-b LABEL=b a.fs,83 b.fs,83; boot to-copy LABEL=copy a.fs,83 copy.fs,83; boot to-a LABEL=a
      boot by-mbr PARTUUID=1234abcd-03 a.fs,83 a.fs,83; sfdisk -q --disk-id by-mbr.raw 0x1234abcd
      printf 'LUKS\\272\\276\\0\\1' >luks; boot encrypted /dev/mapper/crypt luks,83; disk luks luks,83
      for n in c d; do menu $n/boot LABEL=$n; root $n 13 LABEL=$n; done; disk cd c.fs,83 d.fs,83
      fat() { rm -f $1.fs; mkfs.fat -C $1.fs 2048; mcopy -s -i $1.fs $1/* ::; }
      id=11111111-2222-3333-4444-555555555555; mke2fs -qF -t ext4 -L d -U $id -d d d.fs
      put esp/EFI/debian/grub.cfg "search.fs_uuid $id root" 'configfile /boot/grub/grub.cfg'
      fat esp; disk stub esp.fs,ef c.fs,83 d.fs,83
      for n in a b; do put bls/loader/entries/$n.conf "options root=LABEL=$n"; done
      put bls/loader/loader.conf 'default a.conf'; fat bls; disk bls bls.fs,ef b.fs,83 a.fs,83

      system pool/@ 12; system pool/new 13; menu pool/new/boot 'LABEL=pool rootflags=subvol=new'
      truncate -s 16M pool.raw; mkfs.btrfs -q --mixed -L pool -r pool pool.raw

      for f in ntoskrnl.exe config/SYSTEM; do put win/Windows/System32/$f; done; fat win
      disk win win.fs,7; disk wins win.fs,7 win.fs,7; mkdir -p bcd/EFI/Microsoft/Boot
      printf '\\4\\3\\2\\1\\6\\5\\10\\7abcdefgh' >bcd/EFI/Microsoft/Boot/BCD; fat bcd
      disk bcd bcd.fs,ef win.fs,7 win.fs,7; truncate -s +1M bcd.raw
      printf '%s\\n' 'label: gpt' 1M,6M,U 7M,6M start=13M,size=6M,uuid=01020304-0506-0708-6162-636465666768 |
        sfdisk -q -w never -W never bcd.raw

      put old/etc/debian_version 6.0.10; fs old
      for n in one two; do put $n/file $n; fs $n; done
      root by-id 13 LABEL=by-id '/dev/disk/by-id/virtio-vdc-serial-part1 /srv ext4'
      path=/dev/disk/by-path/pci-0000:00:07.0; root by-path 13 $path-part1 "$path-part2 /srv ext4"
      disk by-path by-path.fs,83 one.fs,83; disk both one.fs,83 two.fs,83

      system parts 13; mv parts/var var; fs var
      root live 13.0 LABEL=live 'LABEL=var /var ext4'; root stale 12 LABEL=live 'LABEL=var /var ext4'
      for n in 12 13; do
        put osv/$n.json '{"id":"TEST-'$n'","affected":[{"package":{"ecosystem":"Debian:'$n'","name":"openssl"},
          "ranges":[{"type":"ECOSYSTEM","events":[{"introduced":"0"},{"fixed":"99"}]}]}]}'
      done
      """;

  @TempDir static Path home = Path.of("");
  private static Library library;

  @BeforeAll
  static void makeDisks() throws IOException {
    DiskScript.run(home, DISKS);
    library = Libraries.create(home.resolve(".intarsia"), 1 << 16);
  }

  @AfterAll
  static void close() throws IOException {
    library.close();
  }

  /** With a {@code bootDisk} such as {@code vdb}, the version has a VM definition. */
  private static void checkIn(String names, String bootDisk) throws IOException {
    List<GivenMachine.Disk> disks = new ArrayList<>();
    StringBuilder xml = new StringBuilder("<devices>");
    for (String name : names.split(" ", -1)) {
      String target = "vd" + (char) ('a' + disks.size());
      xml.append(
          "<disk><target dev='%s'/><serial>%s-serial</serial>%s</disk>"
              .formatted(target, target, target.equals(bootDisk) ? "<boot order='1'/>" : ""));
      byte[] bytes = Files.readAllBytes(home.resolve(name + ".raw"));
      disks.add(new GivenMachine.Disk(new MemorySource(name, bytes), 512, null));
    }
    byte[] definition = (xml + "</devices>").getBytes(UTF_8);
    List<Attachment> attachments =
        bootDisk.isEmpty()
            ? List.of()
            : List.of(
                new Attachment("backup.xml", definition), new Attachment("domain.xml", definition));
    library.checkIn(
        new GivenMachine(disks, attachments, null),
        CheckInRequest.builder("vm").build(),
        Progress.none());
  }

  private static String output(String... words) {
    return new String(Run.at(home, words).out(), UTF_8);
  }

  @ParameterizedTest
  @CsvSource({
    "a b, '', p1, ''",
    "a b, vdb, d1/p1, ''",
    "copy a, '', d1/p1, ''",
    "to-b, '', p3, ''",
    "to-a b a, '', d2/p1, ''",
    "c d, '', p1, ''",
    "by-mbr, '', p3, ''",
    "stub, '', p3, ''",
    "bls, '', p3, ''",
    "one old, '', d1/p1, ''",
    "a luks, '', p1, ''",
    "win a, '', p1, ''",
    "win win, '', p1, ''",
    "bcd, '', p3, ''",
    "wins, '', p1, p1 or p2",
    "ab, '', p1, p1 or p2",
    "cd, '', p1, p1 or p2",
    "a a, '', p1, p1 or d1/p1",
    "c c, '', p1, p1 or d1/p1",
    "to-copy, '', p3, p3 or p2",
    "encrypted b, '', d1/p1, d1/p1 or p2",
    "luks copy, '', d1/p1, d1/p1 or p1"
  })
  void choosesTheSystemThatBootsOrNamesTheCandidates(
      String disks, String bootDisk, String root, String candidates) throws IOException {
    checkIn(disks, bootDisk);
    assertThat(
            library.show(ImageReference.parse("vm")).disks().stream()
                .flatMap(disk -> disk.partitions().stream())
                .filter(part -> part.root())
                .map(part -> part.name()))
        .containsExactly(root);
    Run listing = Run.at(home, "ls", "vm:/");
    assertThat(listing.status()).as(listing.err()).isEqualTo(candidates.isEmpty() ? 0 : 5);
    String warnings = listing.err();
    if (candidates.isEmpty()) {
      assertThat(warnings).doesNotContain("boots");
    } else {
      assertThat(warnings).contains("the root file system could be " + candidates);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "by-id one, '', one",
    "by-id one two, '', ''",
    "by-id one two, vda, two",
    "by-id, '', ''",
    "by-path both, '', one"
  })
  void followsDiskLinksThatAreUnambiguous(String disks, String bootDisk, String contents)
      throws IOException {
    checkIn(disks, bootDisk);
    assertThat(output("cat", "vm:/srv/file").strip()).isEqualTo(contents);
  }

  @Test
  void findsASubvolumeThatOnlyItsOwnMenuNames() throws IOException {
    checkIn("pool", "");
    assertThat(output("cat", "vm:/etc/os-release")).contains("VERSION_ID=13");
  }

  @Test
  void readsTheReleaseOfAnOldSystem() throws IOException {
    checkIn("old", "");
    assertThat(Run.json(home, "show", "vm").at("/system/release").asString()).isEqualTo("6.0.10");
  }

  /** The copy has a /var of its own, although its fstab names that of the original. */
  @Test
  void judgesEachPackageByItsOwnSystem() throws IOException {
    checkIn("stale live var", "");
    assertThat(
            output("scan", "vm", "--advisories", home.resolve("osv").toString())
                .lines()
                .dropWhile(line -> !line.isEmpty())
                .filter(line -> !line.isEmpty() && !line.contains("ADVISORY"))
                .map(line -> line.strip().replaceAll(" +", " ")))
        .containsExactly(
            "openssl 13 (dpkg): 1 finding",
            "unknown TEST-13 99",
            "openssl 12 (dpkg): 1 finding",
            "other system: debian on p1",
            "unknown TEST-12 99");
    assertThat(output("sbom", "vm"))
        .contains("openssl@13?distro=debian-13", "openssl@12?distro=debian-12", "p1:/var/lib/dpkg");
    JsonNode packages = Run.json(home, "packages", "vm");
    assertThat(packages.get(0).has("otherSystem")).isFalse();
    assertThat(packages.at("/1/otherSystem/release").asString()).isEqualTo("12");
  }
}
