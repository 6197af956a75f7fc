package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A disk of a VM.
 *
 * @param xml its element in the VM's definition
 * @param file that holds it; null for devices and disks in a network
 * @param info what {@code qemu-img info} says of a qcow2 file; else empty
 */
record VmDisk(Xml xml, @Nullable Path file, String info) {

  /** The disks that a definition has, without CD-ROMs and floppies. */
  static List<VmDisk> of(Virsh virsh, Xml definition) throws IOException {
    List<VmDisk> disks = new ArrayList<>();
    for (Xml disk : definition.all("devices/disk")) {
      if (List.of("disk", "lun").contains(disk.get("device")) && disk.first("source") != null) {
        Path file = file(virsh, disk);
        boolean isQcow2 = disk.get("driver", "type").equals("qcow2");
        disks.add(new VmDisk(disk, file, file != null && isQcow2 ? info(file) : ""));
      }
    }
    return disks;
  }

  private static @Nullable Path file(Virsh virsh, Xml disk) {
    String path = disk.get("source", "file");
    if (disk.get("type").equals("volume")) {
      try {
        String pool = disk.get("source", "pool");
        path = virsh.run("vol-path", "--pool", pool, "--vol", disk.get("source", "volume"));
      } catch (IOException e) {
        return null; // the disk is read all the same, or libvirt says why not
      }
    }
    return path.startsWith("/") && Files.isRegularFile(Path.of(path)) ? Path.of(path) : null;
  }

  private static String info(Path file) throws IOException {
    Process info = Virsh.start(List.of("qemu-img", "info", "-U", "-f", "qcow2", file.toString()));
    return new String(info.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  /** Its name: {@code vda}. */
  String target() {
    return xml.get("target", "dev");
  }

  int sectorBytes() {
    String stated = xml.get("blockio", "logical_block_size");
    return stated.isEmpty() ? 512 : Integer.parseInt(stated);
  }

  /** Tells this disk from another one under the same name, also from a copy of its file. */
  String source() throws IOException {
    if (file != null) {
      return file + " " + Files.getAttribute(file, "unix:ino");
    }
    return Stream.of("file", "dev", "pool", "volume", "protocol", "name")
        .map(attribute -> xml.get("source", attribute))
        .filter(value -> !value.isEmpty())
        .collect(Collectors.joining(" "));
  }

  /** Why the disk cannot keep a bitmap of what is written; null where it can. */
  @Nullable String withoutBitmaps() {
    String format = xml.get("driver", "type");
    if (!format.equals("qcow2")) {
      return "it is " + (format.isEmpty() ? "raw" : format) + ", and checkpoints need qcow2";
    }
    if (info.contains("compat: 0.10")) {
      return "it is qcow2 of version 2, and checkpoints need version 3";
    }
    return xml.first("readonly") == null ? null : "it is read-only, and so has no checkpoint";
  }
}
