package io.intarsia.cli.doctor;

import io.intarsia.backup.libvirt.Selinux;
import io.intarsia.bytes.sha256.Sha256Implementation;
import io.intarsia.bytes.work.Budget;
import io.intarsia.command.BuildInfo;
import io.intarsia.command.terminal.Sizes;
import io.intarsia.library.host.HostSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reports the program's build, the operating system and its security module. */
final class SystemChecks {
  private static final Path APPARMOR = Path.of("/sys/module/apparmor/parameters/enabled");
  private static final Path LIBVIRT_PROFILE = Path.of("/etc/apparmor.d/abstractions/libvirt-qemu");
  private static final Path SOCKET_RULE = Path.of(LIBVIRT_PROFILE + ".d", "intarsia");

  private SystemChecks() {}

  static Finding program() throws IOException {
    BuildInfo build = BuildInfo.read();
    Sha256Implementation sha256 = Sha256Implementation.current();
    String text =
        "intarsia %s (%s), Java %s, heap limit %s, %d worker threads, SHA-256: %s"
            .formatted(
                build.version(),
                build.commit(),
                Runtime.version(),
                Sizes.text(Budget.maxHeap()),
                Budget.threads(),
                sha256.description());
    return sha256.hasFailed()
        ? Finding.warning(text, "reinstall Intarsia; until then, hashing is correct but slower")
        : Finding.ok(text);
  }

  static Finding system() throws IOException {
    return Finding.ok(
        "%s, Linux %s, %s, running %s"
            .formatted(
                HostSystem.current().name(),
                System.getProperty("os.version"),
                System.getProperty("os.arch"),
                isRoot() ? "as root" : "without root"));
  }

  static boolean isRoot() throws IOException {
    return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
  }

  static Finding securityModule() throws IOException {
    if (Selinux.isEnforcing()) {
      return Finding.ok("SELinux is enforcing; restore needs --copy or --replace");
    } else if (Selinux.isEnabled()) {
      return Finding.ok("SELinux is permissive");
    } else if (!Files.isReadable(APPARMOR) || !Files.readString(APPARMOR).startsWith("Y")) {
      return Finding.ok("neither AppArmor nor SELinux is active");
    } else if (Files.exists(LIBVIRT_PROFILE) && !Files.exists(SOCKET_RULE)) {
      return Finding.warning(
          "AppArmor is active, and may deny QEMU access to the live images of restored VMs",
          "write the line '/run/intarsia-vm-*.sock rw,' to " + SOCKET_RULE);
    }
    return Finding.ok("AppArmor is active");
  }
}
