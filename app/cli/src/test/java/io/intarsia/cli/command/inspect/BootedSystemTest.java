package io.intarsia.cli.command.inspect;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.DiskScript;
import io.intarsia.cli.PageVisitor;
import io.intarsia.cli.Run;
import io.intarsia.library.Libraries;
import io.intarsia.library.Library;
import io.intarsia.library.rights.Principal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * Paths and packages are those of the OSTree deployment that boots, and include OpenWrt's overlay.
 */
@Tag("slow")
class BootedSystemTest {
  private static final String DISKS =
      """
      mkdir -p sysroot/ostree/{boot.1.1,deploy/os/var}; ln -s boot.1.1 sysroot/ostree/boot.1
      for n in 1 2 3; do
        d=sysroot/ostree/deploy/os/deploy/c$n.0; system $d $n; touch -d 200$n-01-01 $d.origin
        mv $d/var/lib $d/usr; put $d/usr/lib/pip.egg-info 'Name: pip' "Version: $n"
        ln -s ../deploy/os/deploy/c$n.0 sysroot/ostree/boot.1.1/$n
      done
      ext4 sysroot; disk no-menu sysroot.fs,83
      entry() { put boot/loader.1/entries/$1.conf 'linux /k' "options rw ostree=/ostree/boot.1/$2" "${@:3}"; }
      menu() { ln -sfn loader.1 boot/loader; ext4 boot; disk $1 boot.fs,83 sysroot.fs,83; }
      entry ostree-9 2 'version 9'; entry ostree-10 1 'version 10'; menu rolled-back
      cp -a boot sysroot; ext4 sysroot; disk one-partition sysroot.fs,83
      put boot/grub2/grub.cfg blscfg; menu grub
      put boot/grub2/grub.cfg default=1 blscfg; menu scripted; rm boot/grub2/grub.cfg
      put boot/grub2/grubenv saved_entry=ostree-9; menu saved; rm -r boot
      entry a+0-3 3 'sort-key a'; entry b+2 2 'sort-key b'; entry c 1 'sort-key c' 'version 99'; menu counted

      system rom 1; for f in changed deleted kept old/file; do put rom/etc/$f factory; done
      mksquashfs rom rom.fs -quiet -no-progress -processors 1 -mem 16M
      router() { cp rom.fs both; dd if=$2 of=both bs=64K seek=1 status=none; disk $1 both,83; }
      system data/upper 2; for f in changed added old/new; do put data/upper/etc/$f mine; done; ext4 data
      debugfs -w data.fs -f - <<END
      cd /upper/etc
      mknod deleted c 0 0
      ea_set old trusted.overlay.opaque y
      END
      printf 'in a free block' | dd of=data.fs bs=1K seek=3000 conv=notrunc status=none
      router router data.fs
      printf '\\336\\255\\300\\336' >marker; router factory marker
      printf '\\205\\031\\003\\040' >jffs2; router jffs2 jffs2
      { head -c 1024 /dev/zero; printf '\\020\\040\\365\\362'; } >f2fs; router f2fs f2fs
      ln -s 1 data/.fs_state; ext4 data; router pending data.fs; rm data/.fs_state
      put data/upper/etc/config/fstab 'config mount' "  option target '/overlay'"; ext4 data; router extroot data.fs

      put files/thesis.txt mine; ext4 files; e2label files.fs files
      system units 1; u=units/etc/systemd/system; mkdir units/srv units/opt; mkdir -p $u/local-fs.target.wants
      for d in srv opt; do put $u/$d.mount '[Mount]' What=/dev/disk/by-label/files Where=/$d; done
      ln -s ../srv.mount $u/local-fs.target.wants; ext4 units; disk unit units.fs,83 files.fs,83
      system covered 1; u=covered/etc/systemd/system; put $u/local-fs.target.wants/unit.mount
      put $u/unit.mount '[Mount]' What=overlay Where=/unit Type=overlay
      put covered/etc/fstab 'overlay /merged overlay upperdir=/u' '/data.img /loop ext4 loop' 'nas:/ /nfs nfs'
      for d in unit merged loop nfs; do put covered/$d/file hidden; done
      system snap 9; mksquashfs snap covered/core_1.snap -quiet -no-progress -processors 1 -mem 16M
      ext4 covered; disk covered covered.fs,83
      system crashed 1; ext4 crashed; printf '%s\\n' 'feature needs_recovery' 'zap_block -f <8> 0' | debugfs -w crashed.fs
      disk crashed crashed.fs,83
      system cut 1; truncate -s 512 cut/var/lib/dpkg/status; ext4 cut; disk truncated cut.fs,83
      system uci 1; mkdir uci/srv uci/opt
      put uci/etc/config/fstab 'config mount' " option label 'files'" " option target '/srv'" \\
        'config mount' " option label 'files'" " option target '/opt'" " option enabled '0'"
      ext4 uci; disk uci uci.fs,83 files.fs,83
      system auto 1; mkdir auto/srv auto/opt; put auto/usr/lib/systemd/system-generators/systemd-gpt-auto-generator
      ext4 auto; disk discoverable auto.fs,83 files.fs,83; truncate -s +1M discoverable.raw
      printf '%s\\n' 'label: gpt' 1M,6M 7M,6M,3B8F8425-20E0-4F3B-907F-1A25A76F98E8 | sfdisk -q -w never -W never discoverable.raw
      """;

  @TempDir static Path home = Path.of("");

  @BeforeAll
  static void checkIn() throws Exception {
    DiskScript.run(home, DISKS);
    for (String name :
        List.of(
            "no-menu",
            "rolled-back",
            "one-partition",
            "saved",
            "grub",
            "scripted",
            "covered",
            "counted",
            "router",
            "factory",
            "jffs2",
            "f2fs",
            "pending",
            "crashed",
            "truncated",
            "unit",
            "uci",
            "discoverable",
            "extroot")) {
      Run.good(
          home,
          "checkin",
          home.resolve(name + ".raw").toString(),
          name,
          "--free-space",
          name.equals("router") ? "drop" : "keep");
    }
  }

  /** The newest deployment, 3, is staged or has failed to boot. */
  @ParameterizedTest
  @CsvSource({
    "rolled-back, 1,",
    "one-partition, 1,",
    "counted, 2,",
    "grub, 1,",
    "scripted, 1, may select the OSTree deployment /ostree/deploy/os/deploy/c2.0",
    "covered, 1,",
    "saved, 1, may select the OSTree deployment /ostree/deploy/os/deploy/c2.0",
    "no-menu, 3, the newest is used",
    "router, 2,",
    "factory, 1,",
    "jffs2, 1, its overlay p1-overlay were not read",
    "f2fs, 1, its overlay p1-overlay were not read",
    "pending, 1, the next boot erases its overlay",
    "extroot, 2, another device"
  })
  void readsTheSystemThatBootsOrWarns(String image, String release, @Nullable String warning) {
    Run cat = Run.expecting(warning == null ? 0 : 5, home, "cat", image + ":/etc/os-release");
    assertThat(cat.text()).contains("VERSION_ID=" + release);
    if (warning == null) {
      assertThat(cat.err()).isEmpty();
    } else {
      assertThat(cat.err()).contains("may not show the system that boots", warning);
    }
    assertThat(Run.json(home, "packages", image, "--allow-incomplete"))
        .map(each -> each.required("version").asString())
        .filteredOn(version -> !version.isEmpty())
        .containsExactly(release);
  }

  @Test
  void mergesTheOverlay(@TempDir Path target) throws IOException {
    assertThat(Run.json(home, "ls", "-R", "router:/etc").findValuesAsString("path"))
        .containsExactly(
            "/etc",
            "/etc/added",
            "/etc/changed",
            "/etc/kept",
            "/etc/old",
            "/etc/os-release",
            "/etc/old/new");
    assertThat(Run.good(home, "cat", "router:p1:/etc/changed").text()).contains("factory");
    Run.good(home, "extract", "router:/e*", target.toString());
    assertThat(target.resolve("etc/changed")).hasContent("mine");
    assertThat(target.resolve("etc/kept")).hasContent("factory");
    JsonNode changes = Run.json(home, "compare", "factory", "router");
    assertThat(changes.get("added").toString()).isEqualTo("[\"/etc/added\",\"/etc/old/new\"]");
    assertThat(changes.get("removed").toString()).isEqualTo("[\"/etc/deleted\",\"/etc/old/file\"]");
    assertThat(Run.json(home, "compare", "router:/etc", "factory:/etc").get("added"))
        .isEqualTo(changes.get("removed"));
  }

  @ParameterizedTest
  @CsvSource({"unit", "uci", "discoverable"})
  void followsMountsThatAreNotInFstab(String image) {
    assertThat(Run.good(home, "cat", image + ":/srv/thesis.txt").text()).isEqualTo("mine\n");
    assertThat(Run.json(home, "ls", image + ":/opt").findValuesAsString("path"))
        .containsExactly("/opt");
  }

  @ParameterizedTest
  @CsvSource({
    "rolled-back, /etc/os-*, /ostree/deploy/os/deploy/c1.0/etc/os-release",
    "router, /etc/added, /upper/etc/added",
    "unit, /srv/*.txt, /thesis.txt",
    "unit, /thesis.txt, /thesis.txt"
  })
  void searchMatchesThePathInTheGuest(String image, String pattern, String inPartition) {
    for (int run = 0; run < 2; run++) { // the second run reads the mounts from the cache
      assertThat(Run.json(home, "search", pattern, "--image", image).findValuesAsString("path"))
          .containsExactly(inPartition);
    }
  }

  @ParameterizedTest
  @CsvSource({"unit, true", "merged, true", "loop, true", "nfs, false"})
  void warnsOfAMountThatHidesAFile(String directory, boolean isLocal) {
    String warning = "at /" + directory + ", but";
    for (String command : List.of("cat", "ls")) {
      assertThat(Run.expecting(5, home, command, "covered:/" + directory + "/file").err())
          .containsOnlyOnce(warning);
    }
    assertThat(
            Run.expecting(5, home, "search", "file", "--image", "covered").err().contains(warning))
        .isEqualTo(isLocal);
  }

  @Test
  void packageSearchWarnsOfATruncatedDatabase() {
    for (int run = 0; run < 2; run++) { // the second finds the note in the cache
      assertThat(Run.expecting(5, home, "search", "--package", "zlib1g").err())
          .contains("truncated@1: /var/lib/dpkg/status: the file is truncated");
    }
  }

  @Test
  void warnsOfAJournalThatWasNotReplayed() {
    assertThat(Run.good(home, "cat", "crashed:/etc/os-release").err())
        .contains("p1 was not examined completely: its journal was not fully replayed");
  }

  @Test
  void browsesTheMergedTree() throws Exception {
    try (Library library = Libraries.open(home.resolve(".intarsia"));
        PageVisitor visitor = new PageVisitor(library, Principal.ofProcess())) {
      assertThat(visitor.text("/images/router/1/files/etc"))
          .contains("added", "kept")
          .doesNotContain("deleted");
    }
  }

  @Test
  void keepsTheOverlaysFreeSpaceDespiteDrop() throws IOException {
    assertThat(
            Arrays.mismatch(
                Run.good(home, "checkout", "router", "-").out(),
                Files.readAllBytes(home.resolve("router.raw"))))
        .isEqualTo(-1);
  }
}
