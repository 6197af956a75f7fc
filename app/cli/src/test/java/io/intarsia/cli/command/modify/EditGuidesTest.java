package io.intarsia.cli.command.modify;

import static org.assertj.core.api.Assertions.assertThat;

import io.intarsia.cli.DiskScript;
import io.intarsia.cli.Run;
import io.intarsia.cli.Transcript;
import io.intarsia.testing.Needs;
import io.intarsia.testing.Privilege;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the transcripts of the guides on editing and rebasing, with the guest's apt. */
@Tag("root")
@Tag("slow")
@Needs(Privilege.MOUNT)
class EditGuidesTest {
  /** The guest installs from a repository in its own /srv. */
  private static final String DISK =
      """
      put system/etc/os-release ID=debian VERSION_ID=13; put system/etc/issue 'Debian 13'
      put system/etc/passwd root:x:0:0::/root:/bin/sh; put system/etc/group root:x:0:; put system/etc/shadow 'root:*:20000::::::'
      put system/etc/apt/sources.list 'deb [trusted=yes] file:/srv ./'; mkdir system/srv system/root
      for each in curl_8.13-1 curl_8.14-1 curl_8.15-1 nginx_1.26.3-3 openssl_3.5.1-1 openssl_3.5.4-1 openssl_3.5.5-1 telnetd_2.6-3; do
        put $each/usr/share/${each%_*} $each
        put $each/DEBIAN/control "Package: ${each%_*}" "Version: ${each#*_}" 'Architecture: all' 'Maintainer: x' 'Description: x'
        deb=system/srv/$each.deb; dpkg-deb --build -Znone $each $deb
        { dpkg-deb --field $deb; printf '%s\\n' "Filename: ./$each.deb" "Size: $(stat -c %s $deb)" "SHA256: $(sha256sum <$deb | cut -c 1-64)" ''
        } >>system/srv/Packages
      done
      chroot system /bin/sh -c 'cd /srv; PATH=/usr/sbin:/usr/bin dpkg --force-unsafe-io -i curl_8.14-1.deb openssl_3.5.1-1.deb telnetd_*'
      mke2fs -q -t ext4 -b 4096 -d system debian.raw 128M
      ssh-keygen -q -t ed25519 -N '' -f key; echo secret >password.txt
      """;

  @TempDir static Path files = Path.of("");
  @TempDir Path home = Path.of("");

  @BeforeAll
  static void createDisk() throws IOException {
    Path system = Path.of("../../interop/src/test/resources/dpkg-system.sh").toAbsolutePath();
    DiskScript.run(files, ". '" + system + "'\n" + DISK);
  }

  @BeforeEach
  void createStore() {
    Run.good(home, "checkin", files.resolve("debian.raw").toString(), "debian");
  }

  @Test
  void editing() throws Exception {
    Path point = Files.createDirectory(home.resolve("point"));
    try {
      transcript("edit.md")
          .path("key.pub", files.resolve("key.pub"))
          .path("password.txt", files.resolve("password.txt"))
          .path("/mnt", point)
          .inShell("--chroot|--background")
          .checkRest();
    } finally {
      Run.at(home, "umount", point.toString());
    }

    assertThat(Run.good(home, "cat", "debian:/root/.ssh/authorized_keys").text())
        .isEqualTo(Files.readString(files.resolve("key.pub")));
    assertThat(Run.good(home, "cat", "custom:/etc/motd").text()).isEqualTo("Welcome\n");
  }

  @Test
  void rebasing() throws Exception {
    Transcript guide = transcript("rebase.md");
    edit("debian", "web", "dpkg -i nginx_*");
    edit("debian", "debian", "dpkg -i openssl_3.5.4-1.deb; echo Welcome >/etc/motd");
    guide.checkNext();

    edit("web", "shop", "echo shop >index.html");
    edit("debian", "debian", "dpkg -i openssl_3.5.5-1.deb");
    guide.checkNext();

    edit("web", "web", "dpkg -i curl_8.13-1.deb; echo Web server >/etc/issue");
    edit("debian", "debian", "dpkg -i curl_8.15-1.deb; echo Authorized use only >/etc/issue");
    guide.checkRest();
  }

  private void edit(String image, String result, String script) {
    String command = "cd /srv; exec >/dev/null 2>&1; " + script;
    if (result.equals(image)) {
      Run.good(home, "edit", image, "--chroot", "--", "sh", "-ec", command);
    } else {
      Run.good(home, "edit", image, "--as", result, "--chroot", "--", "sh", "-ec", command);
    }
  }

  /** The guest's files depend on the host, from which it has copied apt and dpkg. */
  private Transcript transcript(String guide) throws IOException {
    return new Transcript("docs/guides/" + guide, home)
        .maskSizesAndTimes()
        .mask("\\d+ (files|changed paths?)", "FILES")
        .mask("\r", "");
  }
}
