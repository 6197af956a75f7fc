package io.intarsia.interop.modify;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** No change may cut a system off from its root file system or a required mount. */
@Tag("root")
class BootGuardTest {
  /** UEFI, with a stub menu in p1, boot loader entries in p2, the root in p3 and /home in p4. */
  private static final String DISK =
      """
      id=-0000-0000-0000-000000000000
      mkdir -p esp/EFI/os boot/grub2 boot/loader/entries root/etc root/boot root/home home
      echo "search.fs_uuid bbbbbbbb$id dev" >esp/EFI/os/grub.cfg
      echo 'configfile ($dev)/grub2/grub.cfg' >>esp/EFI/os/grub.cfg
      printf '%s\\n' 'search --label --set=root BOOT' blscfg >boot/grub2/grub.cfg
      printf '%s\\n' 'linux /vmlinuz' "options root=PARTUUID=cccccccc$id ro" >boot/loader/entries/a.conf
      touch boot/vmlinuz
      echo ID=test >root/etc/os-release
      cat >root/etc/fstab <<END
      UUID=aaaaaaaa$id / ext4 defaults
      /dev/sda2 /boot ext4 defaults
      UUID=1234-ABCD /boot/efi vfat defaults
      LABEL=HOME /home ext4 defaults
      LABEL=elsewhere /srv ext4 defaults
      END
      truncate -s 10M disk
      printf '%s\\n' label:gpt 1M,2M,U 3M,2M start=5M,size=2M,uuid=cccccccc$id 7M,2M | sfdisk -q disk
      mkfs.fat -C -i 1234abcd fat 2048; mcopy -s -i fat esp/EFI ::; dd if=fat of=disk bs=1M seek=1 conv=notrunc
      ext() { at=$1; shift; mke2fs -qF -t ext4 -O ^has_journal -E offset=$((at << 20)) "$@" disk 2M; }
      ext 3 -d boot -U bbbbbbbb$id -L BOOT; ext 5 -d root -U aaaaaaaa$id; ext 7 -L HOME
      """;

  private static final String FUNCTIONS =
      """
      fstab() { sed -i "$1" etc/fstab; }
      entry() { sed -i "$1" boot/loader/entries/a.conf; }
      tune() { debugfs -w -R "ssv $2 $3" "$0?offset=$(($1 << 20))"; }
      """;

  @TempDir static Path directory = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));

  @BeforeAll
  static void create() {
    Kernel.required();
    cli = Cli.create(directory.resolve("store"));
    Tool.script(directory, DISK);
    cli.good("checkin", directory.resolve("disk"), "base");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          mounts / from UUID=dddd        | fstab s/aaaa/dddd/
          p4, not the root file system   | fstab '1s/^[^ ]*/LABEL=HOME/'
          mounts /boot from /dev/vda7    | fstab s/sda2/vda7/
          must be written as 1234-ABCD   | fstab s/ABCD/abcd/
          is ext4, not xfs               | fstab /HOME/s/ext4/xfs/
          mounts /usr from LABEL=USR     | echo LABEL=USR /usr ext4 defaults >>etc/fstab
          sets root=PARTUUID=dddd        | entry s/cccc/dddd/
          names no root device           | entry 's/root=[^ ]*//'
          rd.lvm.lv=other/root           | entry 's, ro$, rd.lvm.lv=other/root,'
          searches for 'OTHER'           | sed -i s/BOOT/OTHER/ boot/grub2/grub.cfg
          """)
  void refusesAWrongReference(String problem, String script) {
    cli.refused(problem, "edit", "base", "--", "sh", "-ec", FUNCTIONS + script);
    assertThat(cli.json("versions", "base")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          mounts / from UUID=aaaa                | tune 5 uuid random
          p1:/EFI/os/grub.cfg searches for 'bbbb | tune 3 uuid random
          mounts /home from LABEL=HOME           | tune 7 volume_name OTHER
          mounts /boot/efi from UUID=1234-ABCD   | mlabel -i $0@@1M -N 11112222
          sets root=PARTUUID=cccc                | sfdisk -q --part-uuid $0 3 dddddddd-0000-0000-0000-000000000000
          root file system is missing            | sfdisk -q --delete $0 3
          refers to /vmlinuz                     | debugfs -w -R 'rm vmlinuz' $0?offset=3145728
          """)
  void refusesAChangeOfTheDiskItself(String problem, String script) {
    cli.refused(problem, "edit", "base", "--no-mount", "--", "sh", "-ec", FUNCTIONS + script, "{}");
  }

  @Test
  void examinesTheWholeDiskIfOnePartIsMounted() {
    cli.refused(
        "sets root=",
        "edit",
        "base",
        "--part",
        "p2",
        "--",
        "sed",
        "-i",
        "s/cccc/dddd/",
        "loader/entries/a.conf");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "fstab 's/sda/vda/; 1s,^[^ ]*,/dev/vda3,'; entry 's,root=[^ ]*,root=/dev/nvme0n1p3,'",
        "fstab 's,/dev/sda2,LABEL=BOOT,; s,LABEL=HOME,/dev/vdb1,; $a UUID=1 /data xfs defaults'",
        "fstab '/HOME/{s/HOME/OTHER/;s/defaults/nofail/}; /efi/d; s/elsewhere/moved/'",
        "sed -i '1i search --label --set=extra OPTIONAL' boot/grub2/grub.cfg"
      })
  void allowsConversionsAndOtherDisks(String script) {
    cli.good(
        "edit", "base", "--as", "converted", "--replace", "--", "sh", "-ec", FUNCTIONS + script);
  }

  @Test
  void refusesARebaseAndFindsWhatWasStoredWithoutTheCheck() {
    Cli own = Cli.create(directory.resolve("family"));
    own.good("checkin", directory.resolve("disk"), "base");
    own.good("edit", "base", "--as", "web", "--", "touch", "web");
    Tool.script(directory, "sed 's/root BOOT/root GONE/' disk >broken");
    own.good("checkin", directory.resolve("broken"), "base");
    own.refused("searches for 'GONE'", "rebase", "web", "--onto", "base@2");

    own.good("edit", "base", "--", "touch", "later");
    JsonNode found = own.json("outdated", "--unbootable");
    assertThat(found.findValuesAsString("image")).containsExactly("base");
    assertThat(found.findValuesAsString("lastGood")).containsExactly("1");
    assertThat(found.get(0).get("problems").toString()).contains("'GONE'");

    own.good("edit", "base", "--", "sed", "-i", "s/GONE/BOOT/", "boot/grub2/grub.cfg");
    assertThat(own.json("outdated", "--unbootable")).isEmpty();
  }
}
