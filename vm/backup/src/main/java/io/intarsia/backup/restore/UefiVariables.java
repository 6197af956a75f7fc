package io.intarsia.backup.restore;

import io.intarsia.backup.FlashImage;
import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.StoredVariables;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.restore.host.HostFindings;
import io.intarsia.backup.restore.host.Uefi;
import io.intarsia.backup.take.Firmware;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Gives a VM the UEFI variables of a backup, in the format that its firmware uses. */
record UefiVariables(StoredVariables stored) {

  static UefiVariables of(StoredMachine machine) throws IOException {
    return new UefiVariables(StoredVariables.of(machine));
  }

  /** In bytes, as the guest sees them; 0 if there are none. */
  long size() {
    return stored.size();
  }

  /** libvirt before 9.2 omits the file from a definition if it chooses the firmware itself. */
  static boolean areUsedBy(Xml domain) {
    return domain.first("os/nvram") != null
        || domain.first("os/varstore") != null
        || (domain.get("os", "firmware").equals("efi")
            && !domain.get("os/loader", "stateless").equals("yes")
            && !domain.get("os/loader", "type").equals("rom"));
  }

  /** Overwrites the variables of an existing VM, if its firmware can use the stored ones. */
  void replace(Xml domain, Directories directories, RollbackGaps skipped) throws IOException {
    String name = Firmware.variablesFile(domain, directories);
    if (name.isEmpty()) {
      return;
    }
    Path file = Path.of(name);
    String format = FlashImage.variablesFormat(domain);
    boolean fits =
        stored.canConvertTo(format)
            && Files.exists(file)
            && switch (format) {
              case FlashImage.RAW -> Files.size(file) == size();
              case FlashImage.QCOW2 -> FlashImage.size(file) == size();
              default -> true;
            };
    if (fits) {
      stored.write(file, format);
    } else if (size() > 0) {
      skipped.add(
          StoredMachine.NVRAM,
          "the UEFI variables are left unchanged: the VM has no NVRAM file that matches the"
              + " backup");
    } else {
      skipped.notices().accept("the UEFI variables are left unchanged: the backup has none");
    }
  }

  /**
   * Creates the variables of a new VM, if its firmware can use the stored ones.
   *
   * @param requested the definition that libvirt has accepted, which may leave the firmware to it
   */
  void create(Path file, Xml requested, Virsh virsh, String uuid, Undo undo, HostFindings findings)
      throws IOException {
    boolean libvirtChooses =
        requested.get("os", "firmware").equals("efi") && requested.text("os/loader").isBlank();
    Xml defined = libvirtChooses ? Xml.parse(virsh.run("dumpxml", "--inactive", uuid)) : requested;
    String format = FlashImage.variablesFormat(defined);
    String template = libvirtChooses ? defined.get("os/nvram", "template") : "";
    long templateBytes = template.isEmpty() ? 0 : FlashImage.size(Path.of(template));
    if (stored.canConvertTo(format) && (templateBytes == 0 || templateBytes == size())) {
      stored.write(undo.createFile(file), format);
    } else {
      findings.changes().add(Uefi.RESET);
    }
  }
}
