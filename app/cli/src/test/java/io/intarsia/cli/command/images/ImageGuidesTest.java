package io.intarsia.cli.command.images;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.DiskScript;
import io.intarsia.cli.Run;
import io.intarsia.cli.Transcript;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the transcripts of the guides on storing, searching and serving images. */
@Tag("slow")
class ImageGuidesTest {
  private static final String DISKS =
      """
      debian() { # DIRECTORY OPENSSL PERMIT_ROOT_LOGIN
        put $1/etc/os-release ID=debian VERSION_ID=13 'PRETTY_NAME="Debian GNU/Linux 13 (trixie)"'
        put $1/etc/hostname $1; put $1/etc/ssh/sshd_config "PermitRootLogin $3"
        put $1/var/lib/dpkg/status 'Package: openssl' 'Status: install ok installed' 'Architecture: amd64' 'Section: utils' "Version: $2"
        mkdir -p $1/usr/lib; seq 400000 >$1/usr/lib/libc.so.6; seq -f "$2 %g" 50000 >$1/usr/lib/libssl.so.3
        find $1 -exec touch -d '2026-11-02 09:00 UTC' {} +
        truncate -s 64M $1.raw; echo 1M, | sfdisk -q $1.raw; mke2fs -q -t ext4 -b 4096 -E offset=1048576 -d $1 $1.raw 63M
      }
      put web/var/log/access.log 'GET /'; put web/var/log/error.log 'no space left'
      mkdir web/tmp; seq 9000 >suspect; cp suspect web/tmp/.update; chmod 4755 web/tmp/.update
      debian debian 3.5.1-1 no; debian updated 3.5.4-1 no; debian web 3.5.1-1 yes
      cp web.raw laptop.raw; truncate -s 80M laptop.raw; echo 64M, | sfdisk -q -a laptop.raw
      printf 'LUKS\\272\\276\\0\\2' | dd of=laptop.raw bs=1M seek=64 conv=notrunc status=none
      """;

  @TempDir static Path disks = Path.of("");
  @TempDir Path home = Path.of("");

  @BeforeAll
  static void createDisks() throws IOException {
    DiskScript.run(disks, DISKS);
  }

  @BeforeEach
  void createStore() {
    Run.good(home, "init");
  }

  @Test
  void everydayUse() throws Exception {
    checkIn("debian", "debian");
    Transcript guide =
        transcript("usage.md")
            .path("web.raw", disks.resolve("web.raw"))
            .path("updated.raw", disks.resolve("updated.raw"))
            .path("laptop.raw", disks.resolve("laptop.raw"))
            .path("web.qcow2", home.resolve("web.qcow2"))
            .path("vm.raw", home.resolve("vm.raw"))
            .path("logs", home.resolve("logs"))
            .path("/srv/encrypted", home.resolve("encrypted"))
            .path("my.key", home.resolve("my.key"))
            .path("/home/anna/.intarsia", home.resolve(".intarsia"))
            .mask("(?m)(^owner|SIZE SIZE TIME) \\S+", "$1 USER")
            .mask("(?m)^([-drwx]{10}) \\d+ \\d+", "$1 UID GID")
            .mask("\\p{XDigit}{64}|\\p{XDigit}{8}(-\\p{XDigit}{8}){7}", "DIGITS")
            .mask("chunks \\d+|\\d+%", "NUMBER");
    guide.checkRest();

    Transcript.shell(home, "qemu-img compare web.qcow2 " + disks.resolve("web.raw"));
    assertThat(Files.mismatch(home.resolve("vm.raw"), disks.resolve("updated.raw"))).isEqualTo(-1);
  }

  @Test
  void searching() throws Exception {
    checkInAll();
    Files.copy(disks.resolve("suspect"), home.resolve("suspect"));
    transcript("search.md").inShell("sha256sum").checkRest();
  }

  @Test
  void exportingAnInventory() throws Exception {
    checkInAll();
    transcript("inventory.md").path("tables", home.resolve("tables")).checkRest();
  }

  @Test
  void runningAVm() throws Exception {
    checkIn("debian", "debian");
    transcript("live-images.md")
        .path("vm1.sock", home.resolve("vm1.sock"))
        .path("debian.raw", disks.resolve("debian.raw"))
        .server("intarsia nbd live/vm1 --listen unix:vm1.sock", this::writeWithQemu)
        .inShell("--run")
        .checkRest();

    Run.good(home, "checkout", "web@1", home.resolve("web.raw").toString());
    Transcript.shell(home, "qemu-io -f raw -c 'read -P 7 32M 2M' web.raw");
  }

  /** Starts the guide's VM paused, and writes to its disk in place of a guest. */
  private void writeWithQemu() {
    try {
      String qemu =
          Files.readAllLines(Path.of("../../docs/guides/live-images.md")).stream()
              .filter(line -> line.startsWith("qemu-system-"))
              .findFirst()
              .orElseThrow();
      DiskScript.run(
          home,
          "printf '%s\\n' 'qemu-io virtio0 \"write -P 7 32M 2M\"' quit | "
              + qemu
              + " -S -display none -nic none -monitor stdio");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  @Tag("root")
  @Needs(Privilege.MOUNT)
  void mounting() throws Exception {
    checkInAll();
    Path point = home.resolve("point");
    try {
      transcript("mount.md").path("/tmp/mnt", point).inShell("--background").checkRest();
    } finally {
      Run.at(home, "umount", point.toString());
    }
  }

  private Transcript transcript(String guide) throws IOException {
    return new Transcript("docs/guides/" + guide, home).maskSizesAndTimes();
  }

  private void checkInAll() {
    checkIn("debian", "debian");
    checkIn("web", "web");
    checkIn("updated", "debian");
  }

  private void checkIn(String disk, String image) {
    Run.good(home, "checkin", disks.resolve(disk + ".raw").toString(), image);
  }
}
