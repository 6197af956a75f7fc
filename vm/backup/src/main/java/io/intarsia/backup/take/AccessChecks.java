package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.error.LibraryException;
import io.intarsia.library.host.HostProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks that libvirt and QEMU can reach the files of a VM's backup, without starting one. */
public record AccessChecks(Virsh virsh, Vm vm) {
  private static final Pattern USER_AND_GROUP = Pattern.compile("\\+?([^:]+):\\+?(.+)");

  /** Differs from the statuses of setpriv, which fails unless root runs it. */
  private static final int NO_ACCESS = 99;

  /** Leaves out pool volumes and network disks, which libvirt may resolve only when a VM starts. */
  public void requireDisks(List<String> excluded) throws IOException {
    for (Xml disk : VmDisk.elements(definition())) {
      String target = disk.get("target", "dev");
      if (List.of("file", "block").contains(disk.get("type")) && !excluded.contains(target)) {
        virsh.run("domblkinfo", vm.uuid(), target);
      }
    }
  }

  /** libvirt creates the scratch files, so QEMU needs only to enter their directory. */
  public void requireScratch(Path directory) throws IOException {
    Matcher qemu = USER_AND_GROUP.matcher(qemuLabel());
    if (qemu.matches() && isDenied(qemu.group(1), qemu.group(2), directory)) {
      throw new LibraryException(
          "QEMU's user (%s) cannot enter %s".formatted(qemu.group(1), directory));
    }
  }

  private static boolean isDenied(String user, String group, Path directory) throws IOException {
    List<String> command =
        List.of(
            "setpriv",
            "--reuid=" + user,
            "--regid=" + group,
            "--init-groups",
            "sh",
            "-c",
            "cd \"$0\" || exit " + NO_ACCESS,
            directory.toAbsolutePath().toString());
    return HostProgram.attempt(command).status() == NO_ACCESS;
  }

  /** Empty if QEMU runs as libvirt's own user. */
  private String qemuLabel() throws IOException {
    for (Xml label : definition().all("seclabel")) {
      if (label.get("model").equals("dac") && !label.text("label").isEmpty()) {
        return label.text("label");
      }
    }
    return Xml.parse(virsh.run("capabilities")).all("host/secmodel").stream()
        .filter(model -> model.text("model").equals("dac"))
        .map(model -> model.text("baselabel"))
        .findFirst()
        .orElse("");
  }

  private Xml definition() throws IOException {
    return Xml.parse(virsh.run("dumpxml", vm.uuid()));
  }
}
