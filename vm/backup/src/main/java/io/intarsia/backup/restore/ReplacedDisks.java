package io.intarsia.backup.restore;

import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.backup.take.Vm;
import io.intarsia.library.error.LibraryException;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Chooses the images that a rollback writes, from the VM's current definition. */
record ReplacedDisks(Virsh virsh, Xml domain) {

  /** The top images of the wanted targets. If none is wanted, all that the VM may write. */
  Map<String, HostImage> choose(List<String> stored, List<String> wanted) throws IOException {
    Map<String, HostImage> chosen = new LinkedHashMap<>();
    for (Xml disk : domain.all("devices/disk")) {
      String target = disk.get("target", "dev");
      boolean isOwn = disk.first("readonly") == null && disk.first("shareable") == null;
      if (isOwn && stored.contains(target) && (wanted.isEmpty() || wanted.contains(target))) {
        chosen.put(target, image(target, disk));
      }
    }
    for (String target : wanted.isEmpty() ? stored : wanted) {
      if (!chosen.containsKey(target) && (!wanted.isEmpty() || chosen.isEmpty())) {
        throw refusal(target, "it is read-only, shareable, or missing from the VM or the backup");
      }
    }
    // Locks do not protect the disks and backing files of stopped VMs.
    for (Vm vm : Vm.all(virsh)) {
      for (Xml disk : disks(vm)) {
        requireNotUsedBy(vm, disk, chosen);
      }
    }
    return chosen;
  }

  private List<Xml> disks(Vm vm) throws IOException {
    try {
      return Xml.parse(virsh.run("dumpxml", "--inactive", vm.uuid())).all("devices/disk");
    } catch (LibvirtException e) {
      if (Vm.all(virsh).contains(vm)) {
        throw e;
      }
      return List.of();
    }
  }

  private HostImage image(String target, Xml disk) throws IOException {
    List<HostImage> defined = HostImage.defined(virsh, disk);
    if (defined.isEmpty()
        || disk.tree().anyMatch(each -> each.name().matches("encryption|slices|dataStore"))) {
      throw refusal(
          target,
          "it is not a plain file or block device on this host; restore with --copy DIR instead");
    }
    HostImage top = defined.getFirst();
    if (!Files.isWritable(top.path())) {
      throw refusal(target, top.path() + " is missing or not writable");
    }
    // qemu-nbd follows the headers, whereas the VM follows a chain in its definition.
    List<HostImage> chain = top.chain();
    boolean ends =
        disk.tree().anyMatch(e -> e.name().equals("backingStore") && e.children().isEmpty());
    for (int i = 1; i < defined.size() || (ends && i < chain.size()); i++) {
      if (i >= Math.min(chain.size(), defined.size()) || !chain.get(i).isSameFile(defined.get(i))) {
        throw refusal(target, "its backing file differs from the one in the VM's definition");
      }
    }
    return top;
  }

  private void requireNotUsedBy(Vm vm, Xml disk, Map<String, HostImage> chosen) throws IOException {
    String name = disk.get("target", "dev");
    List<HostImage> used = new ArrayList<>(HostImage.defined(virsh, disk));
    used.addAll(used.isEmpty() ? List.of() : used.getLast().chain());
    for (HostImage image : used) {
      for (Map.Entry<String, HostImage> each : chosen.entrySet()) {
        boolean isItself = vm.is(domain.text("uuid")) && name.equals(each.getKey());
        if (!isItself && image.isSameFile(each.getValue())) {
          throw refusal(each.getKey(), image.path() + " is used by " + name + " of " + vm.name());
        }
      }
    }
  }

  private static LibraryException refusal(String target, String reason) {
    return new LibraryException("cannot replace " + target + ": " + reason);
  }
}
