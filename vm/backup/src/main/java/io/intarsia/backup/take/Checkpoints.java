package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * The checkpoints that backups into one store have given a VM. A checkpoint is a record of
 * libvirt's, and a bitmap of the same name in each qcow2 disk. Those of other stores and tools are
 * never touched.
 */
final class Checkpoints {
  private final HeldVm held;
  private final Virsh virsh;
  private final String prefix;
  private final Pattern own;
  private final List<VmDisk> qcow2;

  Checkpoints(HeldVm held, String storeId) {
    this.held = held;
    this.virsh = held.virsh();
    this.prefix = "intarsia-" + storeId + "-";
    this.own = Pattern.compile(Pattern.quote(prefix) + "[0-9a-f]{12}");
    this.qcow2 = held.disks().stream().filter(disk -> disk.withoutBitmaps() == null).toList();
  }

  /** A name that no version has. */
  String newName() {
    return prefix + HexFormat.of().toHexDigits(new SecureRandom().nextLong()).substring(4);
  }

  /**
   * Deletes all but one, also bitmaps that libvirt has forgotten.
   *
   * @return whether that one is there
   */
  boolean keepOnly(String wanted) throws IOException {
    Set<String> known = new TreeSet<>(virsh.lines("checkpoint-list", held.vm().uuid(), "--name"));
    known.removeIf(name -> !own.matcher(name).matches());
    if (qcow2.isEmpty() && held.standIn() != null) {
      for (String name : known) {
        virsh.run("checkpoint-delete", "--metadata", held.vm().uuid(), name);
      }
      return false;
    }
    Set<String> all = new TreeSet<>(known);
    qcow2.forEach(disk -> own.matcher(disk.info()).results().forEach(m -> all.add(m.group())));
    for (String name : all) {
      if (held.standIn() != null || !known.contains(name)) {
        record(held.uuid(), name, disksWith(name), held::target);
      }
      if (!name.equals(wanted) || !known.contains(name)) {
        delete(name, known.contains(name));
      }
    }
    return known.contains(wanted);
  }

  /** libvirt deletes no bitmap of a checkpoint if one of its disks lacks it. It needs one disk. */
  private List<VmDisk> disksWith(String bitmap) {
    List<VmDisk> found =
        qcow2.stream().filter(disk -> disk.file() == null || disk.info().contains(bitmap)).toList();
    return found.isEmpty() ? qcow2 : found;
  }

  /** The document that makes a checkpoint of some disks. */
  Xml document(String name, List<VmDisk> disks) {
    return document(name, disks, held::target);
  }

  private static Xml document(String name, List<VmDisk> disks, Function<VmDisk, String> target) {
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

  /** Tells libvirt of bitmaps that are in the disks. */
  private void record(String uuid, String name, List<VmDisk> disks, Function<VmDisk, String> target)
      throws IOException {
    Xml checkpoint = document(name, disks, target);
    checkpoint.add("creationTime").setText(Long.toString(Instant.now().getEpochSecond()));
    virsh.send(checkpoint.toString(), "checkpoint-create", uuid, Virsh.DOCUMENT, "--redefine");
  }

  /** Keeps a checkpoint that a job has made, since a version has it. */
  void keep(String name, List<VmDisk> disks) throws IOException {
    held.guard().deleteInTheEnd("");
    if (held.standIn() != null) {
      record(held.vm().uuid(), name, disks, VmDisk::target);
    }
  }

  /** Deletes the checkpoint that {@link #keepOnly} has found. */
  void delete(String name) throws IOException {
    delete(name, true);
  }

  private void delete(String name, boolean isKnown) throws IOException {
    try {
      virsh.run("checkpoint-delete", held.uuid(), name);
    } catch (LibvirtException e) {
      // A disk of it is gone, or has lost the bitmap.
      virsh.run("checkpoint-delete", "--metadata", held.uuid(), name);
    }
    if (isKnown && held.standIn() != null) {
      virsh.run("checkpoint-delete", "--metadata", held.vm().uuid(), name);
    }
  }
}
