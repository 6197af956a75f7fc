package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import java.io.IOException;
import java.util.List;

/** Cleans up after a backup that was killed together with its {@link Guard}. */
public final class Leftovers {
  private Leftovers() {}

  /** Ends the backup job of a running VM, and releases the disks of a stopped one. */
  public static void remove(Virsh virsh, Vm vm) throws IOException {
    for (Vm domain : Vm.withTransientDomains(virsh)) {
      boolean isTransient = domain.uuid().equals(TransientDomain.of(vm).uuid());
      if (isTransient || domain.uuid().equals(vm.uuid())) {
        Xml state = Xml.parse(virsh.run("dumpxml", domain.uuid()));
        if (!state.get("id").isEmpty()) {
          try (LockedVm locked = LockedVm.running(virsh, domain, state, List.of())) {
            locked.guard().endJob();
            if (isTransient) {
              locked.guard().destroyOnExit();
            }
          }
        }
      }
    }
  }
}
