package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Batch;
import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Changes one store's checkpoints of a VM. A checkpoint is a record in libvirt plus a persistent
 * bitmap of the same name in each qcow2 disk. Those of other stores and tools are never touched.
 */
final class Checkpoints {
  private final LockedVm vm;
  private final Virsh virsh;
  private final BitmapNames names;
  private final List<VmDisk> qcow2;

  Checkpoints(LockedVm vm, BitmapNames names) {
    this.vm = vm;
    this.virsh = vm.virsh();
    this.names = names;
    this.qcow2 = vm.disks().stream().filter(VmDisk::supportsCheckpoints).toList();
  }

  /** The store's checkpoints that libvirt has a record of. */
  static Batch.Reply<Set<String>> list(Batch batch, Vm vm, BitmapNames names) {
    Batch.Reply<String> listed = batch.add("checkpoint-list", vm.uuid(), "--name");
    return () -> new TreeSet<>(listed.get().lines().filter(names::isCheckpoint).toList());
  }

  /**
   * Deletes all checkpoints but one, and bitmaps that libvirt has no record of. The disks must be
   * open for writing.
   *
   * @param known the result of {@link #list}
   */
  void keepOnly(String wanted, Set<String> known) throws IOException {
    if (qcow2.isEmpty() && !vm.isRunning()) {
      for (String name : known) {
        virsh.run("checkpoint-delete", "--metadata", vm.vm().uuid(), name);
      }
      return;
    }
    Set<String> all = new TreeSet<>(known);
    qcow2.forEach(
        disk -> disk.storedBitmaps().stream().filter(names::isCheckpoint).forEach(all::add));
    for (String name : all) {
      if (!vm.isRunning() || !known.contains(name)) {
        redefine(vm.uuid(), name, disksWith(name), vm::target);
      }
      if (!name.equals(wanted) || !known.contains(name)) {
        delete(name, known.contains(name));
      }
    }
  }

  /** libvirt deletes none of a checkpoint's bitmaps if one is missing, and needs at least one. */
  private List<VmDisk> disksWith(String bitmap) {
    List<VmDisk> found =
        qcow2.stream()
            .filter(disk -> disk.file() == null || disk.storedBitmaps().contains(bitmap))
            .toList();
    return found.isEmpty() ? qcow2 : found;
  }

  static Xml document(String name, List<VmDisk> disks, Function<VmDisk, String> target) {
    Xml checkpoint = Xml.create("domaincheckpoint");
    checkpoint.add("name").setText(name);
    Xml list = checkpoint.add("disks");
    for (VmDisk disk : disks) {
      list.add("disk")
          .set("name", target.apply(disk))
          .set("checkpoint", "bitmap")
          .set("bitmap", name);
    }
    return checkpoint;
  }

  /** Gives libvirt a record of bitmaps that are already in the disks. */
  private void redefine(
      String uuid, String name, List<VmDisk> disks, Function<VmDisk, String> target)
      throws IOException {
    Xml checkpoint = document(name, disks, target);
    checkpoint.add("creationTime").setText(Long.toString(Instant.now().getEpochSecond()));
    virsh.send(checkpoint.toString(), "checkpoint-create", uuid, Virsh.DOCUMENT, "--redefine");
  }

  /** Keeps the checkpoint that a job created, now that a version refers to it. */
  void keep(String name, List<VmDisk> disks) throws IOException {
    vm.guard().deleteOnExit("");
    if (!vm.isRunning()) {
      redefine(vm.vm().uuid(), name, disks, VmDisk::target);
    }
  }

  /** Deletes the checkpoint that {@link #keepOnly} kept. */
  void delete(String name) throws IOException {
    if (vm.isRunning() || !qcow2.isEmpty()) {
      delete(name, true);
    }
  }

  private void delete(String name, boolean isKnown) throws IOException {
    try {
      virsh.run("checkpoint-delete", vm.uuid(), name);
    } catch (LibvirtException e) {
      DebugLog.retry("cannot delete a checkpoint with its bitmaps", e);
      // One of its disks is gone, or has lost the bitmap.
      virsh.run("checkpoint-delete", "--metadata", vm.uuid(), name);
    }
    if (isKnown && !vm.isRunning()) {
      virsh.run("checkpoint-delete", "--metadata", vm.vm().uuid(), name);
    }
  }
}
