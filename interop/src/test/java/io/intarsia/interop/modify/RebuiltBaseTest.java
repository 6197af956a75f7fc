package io.intarsia.interop.modify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.catalog.GapKind;
import io.intarsia.interop.Cli;
import io.intarsia.interop.GapChannels;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rebases onto bases that were built from scratch. Every identifier ends in the number of its
 * build, and the image has those of the first. The scripts in {@code builders} use real systems.
 */
@Tag("root")
@Tag("slow")
class RebuiltBaseTest {
  private static final String FUNCTIONS =
      ". '" + Path.of("src/test/resources/rebuilt-bases.sh").toAbsolutePath() + "'\n";
  private static final String ROOT = "aaaaaaaa-0000-4000-8000-000000000001";
  private static final String PARTITION = "PARTUUID=bbbbbbbb-0000-4000-8000-000000000001";
  private static final String SWAP = "UUID=cccccccc-0000-4000-8000-000000000001";
  private static final String MACHINE = "ffffffffffffffffffffffffffff0001";

  @TempDir Path directory = Path.of("");
  private Cli cli = Cli.at(Path.of(""));
  private int builds;

  /** Builds the first base, and derives {@code web} with a script that runs in its root. */
  private void derive(String system, String base, String changes) {
    Kernel.required();
    Tool.script(directory, system);
    cli = Cli.create(directory.resolve("store"));
    build(base);
    cli.good("edit", "base", "--as", "web", "--", "sh", "-ec", "echo web >etc/role; " + changes);
  }

  private void build(String script) {
    builds++;
    Tool.script(directory, FUNCTIONS + "begin " + builds + "\n" + script);
    cli.good("checkin", directory.resolve("disk.raw"), "base");
  }

  /** Rebases onto another build without conflicts, and returns the report and the warnings. */
  private String rebaseOnto(String script) {
    build(script);
    Cli.Outcome outcome = cli.run("rebase", "web", "--onto", "base");
    String output = new String(outcome.out(), UTF_8) + outcome.err();
    assertThat(outcome.status()).as(output).isZero();
    return output;
  }

  private String text(String path) {
    return new String(cli.good("cat", "web:" + path), UTF_8).strip();
  }

  private List<String> names(String path) {
    return cli.json("ls", "web:" + path)
        .valueStream()
        .skip(1)
        .map(each -> each.get("path").asString().replaceFirst(".*/", ""))
        .toList();
  }

  @Test
  void changesNothingIfTheBaseWasOnlyBuiltAgain() {
    String base = "debian 6.1 quiet; put var/lib/mysql/ibdata $n; put var/lib/mysql/log $n; finish";
    derive(
        PackageSystems.DPKG,
        base,
        "echo mine >var/mail/queue; echo mine >var/lib/mysql/log; echo 'root:$y$mine:1::::::'"
            + " >etc/shadow");

    assertThat(rebaseOnto(base)).contains("keeps its database in /var/lib/mysql");
    rebaseOnto(base);

    cli.good("extract", "web@1:/", directory.resolve("before"));
    cli.good("extract", "web@3:/", directory.resolve("after"));
    Tool.script(directory, "diff -r --no-dereference before after");
  }

  @Test
  void bringsTheBasesSettingsAndKernelWithTheImagesIdentifiers() {
    derive(
        PackageSystems.DPKG,
        "debian 6.1 quiet; finish",
        """
        sed -i s/build-1/web/g etc/hostname etc/hosts; echo 192.0.2.1 db >>etc/hosts
        sed -i s/defaults/defaults,discard/ etc/fstab; echo tmpfs /tmp tmpfs defaults >>etc/fstab
        sed -i 's/quiet/quiet mine/' etc/default/grub
        """);
    String changes =
        """
        sed -i s/defaults/defaults,noatime/ etc/fstab; sed -i '2s/$/ self/' etc/hosts
        echo set timeout=1 >>boot/efi/EFI/debian/grub.cfg; put usr/local/bin/check "fsck UUID=$root"
        put var/mail/new 1; chown $mail var/mail/new; setfacl -m u:$log:r var/mail/new; finish
        """;

    for (String release : List.of("6.2", "6.3")) {
      rebaseOnto("debian " + release + " 'quiet audit=" + release + "'\n" + changes);

      assertThat(text("/etc/fstab").lines().skip(1))
          .containsExactly(
              PARTITION + " / ext4 defaults,discard,noatime 0 1",
              "UUID=EEEE-0001 /boot/efi vfat umask=0077 0 1",
              SWAP + " none swap sw 0 0",
              "tmpfs /tmp tmpfs defaults");
      assertThat(text("/etc/hosts")).endsWith("127.0.1.1 web.example web self\n192.0.2.1 db");
      assertThat(text("/boot/grub/grub.cfg"))
          .contains(
              "vmlinuz-%s root=%s resume=%s quiet mine audit=%1$s"
                  .formatted(release, PARTITION, SWAP));
      assertThat(names("/boot"))
          .containsExactly("efi", "grub", "initrd.img-" + release, "vmlinuz-" + release);
      assertThat(text("/boot/initrd.img-" + release)).isEqualTo("web\nRESUME=" + SWAP);
      assertThat(text("/boot/efi/EFI/debian/grub.cfg")).contains(ROOT, "timeout=1");
      assertThat(text("/usr/local/bin/check")).endsWith(ROOT);
      Path mail = directory.resolve("mail-" + release);
      cli.good("extract", "web:/var/mail", mail);
      assertThat(Tool.run("getfacl", "-n", mail.resolve("mail/new")).text())
          .contains("owner: 101", "user:100:r");
    }
  }

  @Test
  void takesAHandwrittenMenuWhoseTitleNamesARemovedKernel() {
    String base =
        "debian %1$s quiet; ln -sf boot/vmlinuz-%1$s vmlinuz;"
            + " put boot/grub/grub.cfg \"menuentry 'Linux 6.1' { linux %2$s }\"; finish";
    derive(PackageSystems.DPKG, base.formatted("6.1", "/boot/vmlinuz-6.1"), "true");
    rebaseOnto(base.formatted("6.2", "/vmlinuz"));
    assertThat(text("/boot/grub/grub.cfg")).contains("linux /vmlinuz ");
  }

  @Test
  void aNewSyslinuxIsAGapButAnotherBuildOfItIsNot() {
    String base =
        "debian 6.1 quiet; put boot/extlinux/ldlinux.sys $n; put boot/extlinux/ldlinux.c32 ";
    derive(PackageSystems.DPKG, base + "6.03; finish", "echo mine >etc/mine");
    rebaseOnto(base + "6.03; finish");

    build(base + "6.04; finish");
    Cli.Outcome left = cli.run("rebase", "web", "--onto", "base");

    assertThat(left.status()).as(left.err()).isEqualTo(5);
    assertThat(left.err()).contains("another Syslinux than /boot/extlinux");
  }

  @Test
  void conflictingKernelArgumentsAreAGapUntilTheImagesAreChosen() throws IOException {
    derive(
        PackageSystems.DPKG,
        "systemd_boot 6.1 audit=0; finish",
        "sed -i s/audit=0/audit=1/ boot/efi/loader/entries/*");
    build("systemd_boot 6.2 audit=2; finish");
    String entry = "/boot/efi/loader/entries/" + MACHINE + "-6.2.conf";

    try (GapChannels channels = new GapChannels(cli)) {
      for (Cli each : channels.commandLines()) {
        Cli.Outcome left = each.run("--json", "rebase", "web@1", "--onto", "base");
        GapChannels.assertOpen(left, GapKind.BASE_CHANGE, entry, "--ours");
      }
    }
    cli.good("rebase", "web@1", "--onto", "base", "--ours");

    assertThat(text(entry)).contains("audit=1").doesNotContain("audit=2");
  }

  @Test
  void generatesFilesWhoseInputsHaveChanged() {
    String base =
        "debian 6.1 quiet; rm usr/sbin/ldconfig; program ldconfig 'echo both >/etc/ld.so.cache';"
            + " put etc/ld.so.cache $n\n";
    derive(PackageSystems.DPKG, base + "finish", "echo mine >etc/ld.so.cache");

    rebaseOnto(
        base
            + """
            put etc/initramfs-tools/conf.d/zstd COMPRESS=zstd
            put usr/lib/grub/i386-pc/normal.mod 2.12; put boot/grub/i386-pc/normal.mod 2.12; finish
            """);

    assertThat(text("/boot/initrd.img-6.1")).startsWith("build-1").endsWith("COMPRESS=zstd");
    assertThat(text("/etc/ld.so.cache")).isEqualTo("both");
    assertThat(text("/boot/grub/i386-pc/normal.mod")).isEqualTo("2.12");
    assertThat(text("/boot/grub/i386-pc/core.img")).isEqualTo("installed");

    build(base + "rm usr/sbin/grub-install; put boot/grub/i386-pc/normal.mod 2.14; finish");
    Cli.Outcome left = cli.run("rebase", "web", "--onto", "base");
    assertThat(left.status()).isEqualTo(5);
    assertThat(left.err()).contains("has a newer GRUB than /boot/grub/i386-pc", "use --ours");
    assertThat(cli.json("show", "web").get("version").asInt()).isEqualTo(3);
    assertThat(
            cli.json("rebase", "web@2", "--onto", "base", "--ours").at("/gaps/0/kind").asString())
        .isEqualTo("base-change");
    assertThat(text("/boot/grub/i386-pc/normal.mod")).isEqualTo("2.12");

    build("debian 6.2 quiet; program update-initramfs 'exit 1'; finish");
    cli.refused("could not generate its boot files", "rebase", "web", "--onto", "base");
  }

  @Test
  void updatesAnEfiSystemPartitionThatOnlyTheBuilderFills() {
    String unified =
        "; mkdir boot/efi/EFI/tools; printf 'MZ\\0%s %s' $n $root >boot/efi/EFI/tools/rescue.efi;"
            + " finish";
    derive(
        PackageSystems.DPKG,
        "systemd_boot 6.1 quiet" + unified,
        "sed -i 's/quiet/quiet mine/' boot/efi/loader/entries/*");

    for (String release : List.of("6.2", "6.3")) {
      rebaseOnto("systemd_boot " + release + " 'quiet audit=1'" + unified);

      String entry = MACHINE + "-" + release + ".conf";
      assertThat(names("/boot/efi/loader/entries")).containsExactly(entry);
      assertThat(text("/boot/efi/loader/entries/" + entry))
          .contains("root=" + PARTITION + " quiet mine audit=1\n", "initrd /" + MACHINE);
      assertThat(names("/boot/efi/" + MACHINE)).containsExactly(release);
      assertThat(text("/boot/efi/" + MACHINE + "/" + release + "/initrd")).startsWith("build-1");
      assertThat(text("/boot/efi/EFI/tools/rescue.efi")).endsWith(builds + " " + ROOT);
    }
    cli.good(
        "edit", "web", "--", "sh", "-c", "echo mine | tee boot/vmlinuz-6.3 boot/efi/*/6.3/linux");
    build("systemd_boot 6.3 quiet; echo newer | tee boot/vmlinuz-6.3 boot/efi/*/6.3/linux; finish");
    cli.good("rebase", "web", "--onto", "base", "--ours");
    assertThat(text("/boot/efi/" + MACHINE + "/6.3/linux")).isEqualTo("mine");
    cli.good("checkout", "web", directory.resolve("web.raw"));
    Tool.script(directory, "dd if=web.raw of=esp bs=1M skip=1 count=4; fsck.vfat -n esp");
  }

  @Test
  void translatesAnRpmLayoutWithLvmAndBootLoaderEntries() {
    derive(
        PackageSystems.RPM,
        "fedora 6.1 quiet; finish /boot lvm",
        "sed -i 's/quiet/quiet mine/' boot/loader/entries/*");

    rebaseOnto(
        "fedora 6.2 'quiet audit=1'; sed -i 1,2s/defaults/noatime/ etc/fstab; finish /boot lvm");

    String devices = "root=/dev/mapper/vg--1-root rd.lvm.lv=vg-1/root resume=" + SWAP;
    assertThat(text("/etc/fstab"))
        .contains("/dev/mapper/vg--1-root / ext4 noatime", "LABEL=extra-1 /boot ext4 noatime");
    assertThat(text("/etc/default/grub")).contains(devices + " quiet audit=1");
    assertThat(names("/boot/loader/entries")).containsExactly(MACHINE + "-6.2.conf");
    assertThat(text("/boot/loader/entries/" + MACHINE + "-6.2.conf"))
        .endsWith(devices + " quiet mine audit=1");
    assertThat(text("/boot/initramfs-6.2.img")).isEqualTo("build-1");
    assertThat(text("/boot/initramfs-0-rescue-" + MACHINE + ".img")).isEqualTo("rescue 1");
    assertThat(text("/boot/efi/EFI/fedora/grub.cfg"))
        .contains("dddddddd-0000-4000-8000-000000000001");
    assertThat(names("/etc/lvm/backup")).containsExactly("vg-1");

    build(
        "fedora 6.3 quiet; rm usr/sbin/lvm; sed -i \"1s,^[^ ]*,UUID=$root,\" etc/fstab; finish"
            + " /boot");
    cli.refused("no longer has the LVM tools", "rebase", "web", "--onto", "base");
  }

  @Test
  void staysOnItsOwnLayoutOrNamesTheDifference() {
    derive(PackageSystems.DPKG, "debian 6.1 quiet; finish", "");
    String fstab = text("/etc/fstab");

    String output =
        rebaseOnto(
            """
            debian 6.2 quiet; put srv/new 1; echo UUID=$extra /srv ext4 defaults >>etc/fstab
            sed -i "/swap/d; s,^PARTUUID[^ ]*,/dev/vg-2/root," etc/fstab
            put etc/default/grub 'GRUB_CMDLINE_LINUX="rd.lvm.lv=vg-2/root audit=1"'; finish /srv lvm
            """);

    assertThat(output).contains("/ is ext4 on LVM in base@2 and ext4 in the image");
    assertThat(text("/etc/fstab")).isEqualTo(fstab);
    assertThat(text("/srv/new")).isEqualTo("1");
    assertThat(text("/boot/grub/grub.cfg"))
        .contains("vmlinuz-6.2 root=" + PARTITION + " resume=" + SWAP + " audit=1");

    build("debian 6.2 quiet; rm -r boot/efi; sed -i /efi/d etc/fstab; finish");
    cli.refused("base@3 has no EFI system partition", "rebase", "web", "--onto", "base");
    build("systemd_boot 6.2 quiet; finish");
    cli.refused("base@4 no longer has GRUB for BIOS", "rebase", "web", "--onto", "base");
  }
}
