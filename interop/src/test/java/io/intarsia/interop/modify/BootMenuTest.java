package io.intarsia.interop.modify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.intarsia.interop.Cli;
import io.intarsia.interop.Images;
import io.intarsia.interop.Kernel;
import io.intarsia.interop.Tool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An edit must leave a working boot menu. GRUB's own scripts generate the menus in the image. */
@Tag("root")
class BootMenuTest {
  /** A system that can run GRUB's scripts. Its kernel is an empty placeholder. */
  private static final String SYSTEM =
      """
      mkdir -p system/usr/bin system/usr/sbin system/usr/lib system/usr/lib64 system/etc/default
      mkdir -p system/proc system/sys system/dev system/run system/tmp system/boot/grub
      for each in bin sbin lib lib64; do
        ln -s usr/$each system/$each
      done
      programs=$(for each in sh awk basename cat chmod cut date dirname dpkg expr fgrep find gettext grep head id ls mktemp mv \\
          readlink rm sed sort stat tr uname wc udevadm grub-file grub-mkconfig grub-mkrelpath \\
          grub-probe grub-script-check; do PATH=/usr/sbin:/usr/bin:/sbin:/bin command -v $each; done)
      libraries=$(ldd $programs 2>/dev/null | grep -o '/[^ ]* ' | sort -u)
      cp -L --parents $programs $libraries system
      cp --parents /usr/share/grub/grub-mkconfig_lib /etc/grub.d/00_header /etc/grub.d/10_linux system
      printf '#!/bin/sh\\ncat /proc/$$/environ >/environment\\nexec grub-mkconfig -o /boot/grub/grub.cfg\\n' > system/usr/sbin/update-grub
      chmod 755 system/usr/sbin/update-grub
      echo NAME=test > system/etc/os-release
      echo GRUB_TERMINAL=console > system/etc/default/grub
      touch system/boot/vmlinuz-1 system/boot/initrd.img-1
      """;

  private static final long MIB = 1 << 20;
  private static final String UUID = "01234567-89ab-cdef-0123-456789abcdef";
  private static final String MENU = "grub-mkconfig -o /boot/grub/grub.cfg";

  @TempDir static Path directory = Path.of("");
  private static Cli cli = Cli.at(Path.of(""));

  @BeforeAll
  static void create() throws IOException {
    Kernel.required();
    assumeTrue(Files.exists(Path.of("/usr/sbin/grub-mkconfig")), "needs GRUB");
    cli = Cli.create(directory.resolve("store"));
    Tool.script(directory, SYSTEM);
    Path system =
        Images.ext(
            directory.resolve("whole.raw"),
            "-t ext4 -U " + UUID,
            directory.resolve("system"),
            "60M");
    cli.good("checkin", system, "whole");
    String table = "label: gpt\nstart=1MiB, size=1MiB\nstart=2MiB, size=60MiB\n";
    Path disk = Images.disk(directory.resolve("partition.raw"), "63M", table);
    Images.put(system, disk, 2 * MIB);
    // With another possible root, 'edit' works only if it understands GRUB's own menu.
    Tool.script(directory, "printf 'LUKS\\272\\276' > luks");
    Images.put(directory.resolve("luks"), disk, MIB);
    cli.good("checkin", disk, "partition");
  }

  private static void editInChroot(String image, String script) {
    cli.good("edit", image, "--chroot", "--", "/bin/sh", "-c", script);
  }

  @ParameterizedTest
  @ValueSource(strings = {"partition", "whole"})
  void listsANewKernelFirst(String image) {
    editInChroot(image, MENU);
    editInChroot(
        image, "cd /boot; cat vmlinuz-1 > vmlinuz-2; cat initrd.img-1 > initrd.img-2; " + MENU);
    String menu = new String(cli.good("cat", image + ":/boot/grub/grub.cfg"), UTF_8);
    assertThat(menu.lines().filter(line -> line.strip().startsWith("linux")).findFirst())
        .hasValueSatisfying(line -> assertThat(line).contains("/boot/vmlinuz-2 root=UUID=" + UUID));
  }

  @Test
  void regeneratesAnOutdatedMenu() {
    cli.good("checkin", directory.resolve("whole.raw"), "left");
    editInChroot("left", MENU);
    editInChroot(
        "left", "cd /boot; cat vmlinuz-1 > vmlinuz-3; mv initrd.img-1 initrd.img-3; rm vmlinuz-1");
    assertThat(new String(cli.good("cat", "left:/boot/grub/grub.cfg"), UTF_8))
        .contains("/boot/vmlinuz-3")
        .doesNotContain("/boot/vmlinuz-1");
    assertThat(new String(cli.good("cat", "left:/environment"), UTF_8).split("\0"))
        .as("update-grub gets none of the caller's variables")
        .allMatch(each -> each.matches("(PATH|HOME|PWD|OLDPWD|SHLVL|_|SYSTEMD_\\w+)=.*"));
  }

  @Test
  void checksThePinnedKernel() {
    cli.good("checkin", directory.resolve("whole.raw"), "pinned");
    editInChroot(
        "pinned", ": > /boot/vmlinuz-2; echo \"GRUB_DEFAULT='1>2'\" >> /etc/default/grub; " + MENU);
    cli.refused("refers to /boot/vmlinuz-1", "edit", "pinned", "--", "rm", "boot/vmlinuz-1");
    cli.good("edit", "pinned", "--", "rm", "boot/vmlinuz-2");
  }

  /** The layout of EL 8 with UEFI. */
  @Test
  void checksTheSavedEntryFile() {
    cli.good("checkin", directory.resolve("whole.raw"), "saved");
    String menu =
        """
        cd boot; mkdir -p loader/entries efi/EFI/os; touch vmlinuz-2
        for n in 1 2; do printf '%s\\n' "linux /vmlinuz-$n" 'options $kernelopts' > loader/entries/m-$n.conf; done
        printf '%s\\n' '# GRUB Environment Block' saved_entry=m-1 kernelopts=root=pinned > efi/EFI/os/grubenv
        printf '%s\\n' load_env 'default=$saved_entry' 'search -u 1 --set=root' blscfg > efi/EFI/os/grub.cfg
        """;
    cli.good("edit", "saved", "--", "sh", "-ec", menu);
    editInChroot("saved", "grep -q root=pinned /proc/cmdline");
    cli.refused("refers to /vmlinuz-1", "edit", "saved", "--", "rm", "boot/vmlinuz-1");
  }

  @Test
  void refusesAnEditThatBreaksTheMenu() {
    cli.good("checkin", directory.resolve("whole.raw"), "broken");
    editInChroot("broken", "rm /boot/initrd.img-1"); // there is no menu yet
    editInChroot("broken", ": > /boot/initrd.img-1; " + MENU);
    cli.refused("refers to /boot/initrd.img-1", "edit", "broken", "--", "rm", "boot/initrd.img-1");
    cli.refused(
        "no entry with a kernel",
        "edit",
        "broken",
        "--chroot",
        "--",
        "/bin/sh",
        "-c",
        "rm /boot/vmlinuz*; " + MENU);
    String entry =
        "echo \"menuentry 'Linux' { linux /boot/vmlinuz-1; initrd /boot/initrd.img-1 }\"";
    editInChroot("broken", entry + " > /boot/grub/grub.cfg");
    cli.refused("refers to /boot/vmlinuz-1", "edit", "broken", "--", "rm", "boot/vmlinuz-1");
    cli.good("edit", "broken", "--", "rm", "-r", "boot/grub", "boot/vmlinuz-1");
  }
}
