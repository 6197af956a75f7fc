package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.progress.Progress;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What {@code backup} needs from the hypervisor. */
public interface VmHost {
  String hostname() throws IOException;

  List<Vm> vms() throws IOException;

  /** The VM with a name or UUID; throws an exception if there is none. */
  Vm find(String name) throws IOException;

  /** The names of the NBD exports that a VM's disks and their backing images read. */
  List<String> exports(Vm vm) throws IOException;

  /** Identifies the VM's QEMU process; empty if it has none, or that is unknown. */
  String process(Vm vm) throws IOException;

  /** See {@link VmBackup#run}. */
  @Nullable BackupResult backUp(LibraryServices library, BackupRequest request, Progress progress)
      throws IOException;

  record Libvirt(Virsh virsh) implements VmHost {
    @Override
    public String hostname() throws IOException {
      return virsh.run("hostname");
    }

    @Override
    public List<Vm> vms() throws IOException {
      return Vm.all(virsh);
    }

    @Override
    public Vm find(String name) throws IOException {
      return Vm.find(virsh, name);
    }

    @Override
    public List<String> exports(Vm vm) throws IOException {
      return Xml.parse(virsh.run("dumpxml", vm.uuid()))
          .tree()
          .filter(each -> each.name().equals("source") && each.get("protocol").equals("nbd"))
          .map(source -> source.get("name"))
          .toList();
    }

    @Override
    public String process(Vm vm) throws IOException {
      return HostFacts.process(new Directories(virsh.uri(), System.getenv()), vm);
    }

    @Override
    public @Nullable BackupResult backUp(
        LibraryServices library, BackupRequest request, Progress progress) throws IOException {
      return new VmBackup(library, virsh, request, progress).run();
    }
  }
}
