package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Finds the VMs that have a disk which QEMU decrypts. */
public final class EncryptedVms {
  private EncryptedVms() {}

  public static List<String> names(Virsh virsh, List<Vm> vms) throws IOException {
    List<String> names = new ArrayList<>();
    for (Vm vm : vms) {
      Xml domain = Xml.parse(virsh.run("dumpxml", vm.uuid()));
      if (VmDisk.elements(domain).stream().anyMatch(disk -> VmDisk.isEncrypted(disk))) {
        names.add(vm.name());
      }
    }
    return names;
  }
}
