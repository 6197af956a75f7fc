package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Batch;
import io.intarsia.backup.libvirt.Directories;
import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Monitor;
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
 * A QEMU process that has a VM's disks open, locked for one backup: the VM's own, or that of a
 * {@link TransientDomain}.
 *
 * @param state the live XML of that domain
 * @param disks the disks to back up
 * @param directory libvirt's private directory for this QEMU, which AppArmor and SELinux let it use
 * @param transientDomain null if the VM is running
 */
record LockedVm(
    Virsh virsh,
    Vm vm,
    Xml state,
    List<VmDisk> disks,
    Path directory,
    Guard guard,
    @Nullable TransientDomain transientDomain)
    implements AutoCloseable {

  static LockedVm running(Virsh virsh, Vm vm, Xml state, List<VmDisk> disks) throws IOException {
    Path directory = directory(virsh, state.get("id"));
    Guard guard = Guard.start(virsh, vm.uuid(), directory);
    return new LockedVm(virsh, vm, state, disks, directory, guard, null);
  }

  /** Opens the disks of a stopped VM, read-only except for {@code writable}. */
  static LockedVm stopped(
      Virsh virsh, Vm vm, Xml definition, List<VmDisk> disks, List<VmDisk> writable)
      throws IOException {
    Vm other = TransientDomain.of(vm);
    if (Vm.withTransientDomains(virsh).contains(other)) {
      // A restarted daemon forgets to destroy it.
      Path directory = directory(virsh, virsh.run("domid", other.uuid()));
      try (Guard leftover = Guard.start(virsh, other.uuid(), directory)) {
        leftover.destroyOnExit();
      }
    }
    TransientDomain domain = TransientDomain.start(virsh, vm, definition, disks, writable);
    try {
      Xml state = Xml.parse(virsh.run("dumpxml", other.uuid()));
      Path directory = directory(virsh, state.get("id"));
      Guard guard = Guard.start(virsh, other.uuid(), directory);
      guard.destroyOnExit();
      return new LockedVm(virsh, vm, state, disks, directory, guard, domain);
    } catch (IOException | RuntimeException e) {
      domain.close();
      throw e;
    }
  }

  private static Path directory(Virsh virsh, String id) throws IOException {
    Path all = directories(virsh.uri());
    if (!Files.isReadable(all)) {
      throw new LibraryException("cannot access " + all + "; run the backup as root");
    }
    try (DirectoryStream<Path> found = Files.newDirectoryStream(all, "domain-" + id + "-*")) {
      Path newest = null;
      for (Path each : found) {
        // After a power failure, directories of earlier domains with the same ID remain.
        if (newest == null
            || Files.getLastModifiedTime(each).compareTo(Files.getLastModifiedTime(newest)) > 0) {
          newest = each;
        }
      }
      if (newest == null) {
        throw new LibraryException("no runtime directory in " + all + "; the VM may have stopped");
      }
      return newest;
    }
  }

  private static Path directories(String uri) throws LibraryException {
    if (uri.matches("qemu(\\+unix)?:///(system|session)(\\?.*)?")) {
      return new Directories(uri, System.getenv()).running();
    }
    throw new LibraryException(
        "cannot run a backup over the libvirt connection "
            + uri
            + "; run it on the VM's host, using qemu:///system or qemu:///session");
  }

  boolean isRunning() {
    return transientDomain == null;
  }

  /** The UUID of the domain that has the disks open. */
  String uuid() {
    return isRunning() ? vm.uuid() : TransientDomain.of(vm).uuid();
  }

  /** Whether a VM that was running has stopped since it was locked. */
  boolean hasStopped() {
    return isRunning() && Files.notExists(directory);
  }

  Monitor monitor() {
    return new Monitor(virsh, uuid());
  }

  String target(VmDisk disk) {
    return isRunning() ? disk.target() : TransientDomain.target(disks.indexOf(disk));
  }

  /** The element of a disk in that domain's live XML. */
  Xml element(VmDisk disk) {
    return VmDisk.elements(state).stream()
        .filter(each -> each.get("target", "dev").equals(target(disk)))
        .findFirst()
        .orElseThrow();
  }

  /** Fails early, or the guest would stay frozen while libvirt waits for the other job. */
  void requireNoJob(Batch batch) throws IOException {
    try {
      if (!hasJob(batch)) {
        return;
      }
      guard.endJob(); // it may be an earlier backup's job that has lost its socket
      if (hasJob(new Batch(virsh))) {
        throw new LibraryException(
            "another libvirt job is active on the VM, such as a migration or another tool's backup; run 'virsh"
                + " domjobinfo' for details");
      }
    } catch (LibvirtException e) {
      throw new LibraryException(
          e.getMessage()
              + ". If libvirt's daemon crashed while starting a backup, shut down the"
              + " VM, restart the daemon, and start the VM again",
          e);
    }
  }

  private boolean hasJob(Batch batch) throws IOException {
    return !batch.add("domjobinfo", "--rawstats", uuid()).get().matches("(?s)\\D*0\\b.*");
  }

  /**
   * Checks that no snapshot, pivot or hot-plug has replaced a disk's top image since {@link #state}
   * was read. libvirt numbers each image that it opens.
   */
  void requireSameDisks(Batch batch) throws IOException {
    if (isRunning()
        && !images(state).equals(images(Xml.parse(batch.add("dumpxml", uuid()).get())))) {
      throw new LibraryException("the VM's disks changed while the backup was starting; try again");
    }
  }

  /** The size of libvirt's log of the VM, which grows with each start. */
  long logBytes() {
    return new Directories(virsh.uri(), System.getenv()).log(vm.name()).toFile().length();
  }

  /**
   * Whether a stopped VM has been started. QEMU's locks prevent that only if a disk is a file:
   * libvirt gives each QEMU its own device nodes.
   *
   * @param logBytes the result of {@link #logBytes} before the disks were read
   */
  boolean wasStarted(long logBytes) throws IOException {
    return !isRunning()
        && disks.stream().anyMatch(disk -> disk.file() == null)
        && (logBytes() != logBytes || virsh.run("list", "--uuid").contains(vm.uuid()));
  }

  private static List<String> images(Xml domain) {
    return VmDisk.elements(domain).stream()
        .map(disk -> disk.get("target", "dev") + " " + disk.get("source", "index"))
        .toList();
  }

  @Override
  public void close() throws IOException {
    try (transientDomain) {
      guard.close();
    }
  }
}
