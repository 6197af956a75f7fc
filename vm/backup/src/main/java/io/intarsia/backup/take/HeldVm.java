package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A QEMU that has the disks of a VM open, locked for one backup: that of the VM, or a {@link
 * StandIn}.
 *
 * @param disks those that are backed up
 * @param directory that libvirt keeps for this QEMU. AppArmor and SELinux admit it there
 * @param standIn null where the VM runs
 */
record HeldVm(
    Virsh virsh, Vm vm, List<VmDisk> disks, Path directory, Guard guard, @Nullable StandIn standIn)
    implements AutoCloseable {

  /**
   * Takes a VM.
   *
   * @param state what {@code dumpxml} says of it
   */
  static HeldVm take(Virsh virsh, Vm vm, Xml state, List<VmDisk> disks) throws IOException {
    if (!state.get("id").isEmpty()) {
      Path directory = directory(virsh, state.get("id"));
      return new HeldVm(
          virsh, vm, disks, directory, Guard.start(virsh, vm.uuid(), directory), null);
    }
    Vm other = StandIn.of(vm);
    if (Vm.withStandIns(virsh).contains(other)) {
      // A daemon that was started again forgets to stop it.
      try (Guard left = Guard.start(virsh, other.uuid(), directory(virsh, other))) {
        left.destroyInTheEnd();
      }
    }
    StandIn standIn = StandIn.start(virsh, vm, state, disks);
    try {
      Path directory = directory(virsh, other);
      Guard guard = Guard.start(virsh, other.uuid(), directory);
      guard.destroyInTheEnd();
      return new HeldVm(virsh, vm, disks, directory, guard, standIn);
    } catch (IOException | RuntimeException e) {
      standIn.close();
      throw e;
    }
  }

  private static Path directory(Virsh virsh, Vm vm) throws IOException {
    return directory(virsh, virsh.run("domid", vm.uuid()));
  }

  private static Path directory(Virsh virsh, String id) throws IOException {
    Path all = directories(virsh.uri());
    if (!Files.isReadable(all)) {
      throw new LibraryException("the VM's disks are reached through " + all + "; run it as root");
    }
    try (DirectoryStream<Path> found = Files.newDirectoryStream(all, "domain-" + id + "-*")) {
      Path newest = null;
      for (Path each : found) {
        // A host that lost power has directories of earlier VMs with the same number.
        if (newest == null
            || Files.getLastModifiedTime(each).compareTo(Files.getLastModifiedTime(newest)) > 0) {
          newest = each;
        }
      }
      if (newest == null) {
        throw new LibraryException("the VM has stopped, or libvirt keeps it outside of " + all);
      }
      return newest;
    }
  }

  private static Path directories(String uri) throws LibraryException {
    if (uri.matches("qemu(\\+unix)?:///(system|session)(\\?.*)?")) {
      return new Directories(uri, System.getenv()).running();
    }
    throw new LibraryException(
        "backups need qemu:///system or qemu:///session, not " + uri + ": run it on the VM's host");
  }

  /** What libvirt calls this QEMU. */
  String uuid() {
    return standIn == null ? vm.uuid() : StandIn.of(vm).uuid();
  }

  /** What this QEMU calls a disk. */
  String target(VmDisk disk) {
    return standIn == null ? disk.target() : StandIn.target(disks.indexOf(disk));
  }

  @Override
  public void close() throws IOException {
    try (standIn) {
      guard.close();
    }
  }
}
