package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.LibvirtException;
import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.bytes.debug.DebugLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * A disk of a VM.
 *
 * @param xml its element in the domain XML
 * @param file its top image; null for block devices and network disks
 * @param source distinguishes it from another disk with the same target, even from a copy
 * @param qcow2 the qcow2-specific part of {@code qemu-img info}; empty if unknown
 */
record VmDisk(Xml xml, @Nullable Path file, String source, JsonNode qcow2) {

  /** The disks in a domain XML, without CD-ROMs and floppies. */
  static List<Xml> elements(Xml domain) {
    return domain.all("devices/disk").stream()
        .filter(disk -> List.of("disk", "lun").contains(disk.get("device")))
        .filter(disk -> disk.first("source") != null)
        .toList();
  }

  static List<VmDisk> of(Virsh virsh, List<Xml> elements) throws IOException {
    List<VmDisk> disks = new ArrayList<>();
    for (Xml disk : elements) {
      Path file = regularFile(virsh, disk);
      disks.add(new VmDisk(disk, file, source(disk, file), qcow2(disk, file)));
    }
    return disks;
  }

  /** The regular file of a {@code disk} or {@code backingStore} element, or null. */
  static @Nullable Path regularFile(Virsh virsh, Xml image) throws IOException {
    String path = image.get("source", "file");
    if (image.get("type").equals("volume")) {
      try {
        String pool = image.get("source", "pool");
        path = virsh.run("vol-path", "--pool", pool, "--vol", image.get("source", "volume"));
      } catch (LibvirtException e) {
        return null; // the disk is read anyway, or libvirt reports why it cannot be
      }
    }
    return path.startsWith("/") && Files.isRegularFile(Path.of(path)) ? Path.of(path) : null;
  }

  private static String source(Xml disk, @Nullable Path file) throws IOException {
    if (file != null) {
      return file + " " + Files.getAttribute(file, "unix:ino");
    }
    return Stream.of("file", "dev", "pool", "volume", "protocol", "name")
        .map(attribute -> disk.get("source", attribute))
        .filter(value -> !value.isEmpty())
        .collect(Collectors.joining(" "));
  }

  private static JsonNode qcow2(Xml disk, @Nullable Path file) throws IOException {
    if (file == null || !disk.get("driver", "type").equals("qcow2")) {
      return MissingNode.getInstance();
    }
    try {
      return Virsh.qcow2Info(file.toString()).at("/format-specific/data");
    } catch (LibvirtException e) {
      DebugLog.ignored("cannot inspect a qcow2 image", e);
      return MissingNode
          .getInstance(); // QEMU may be updating the header; it reports real damage itself
    }
  }

  /** Its name in the VM: {@code vda}. */
  String target() {
    return xml.get("target", "dev");
  }

  String format() {
    String format = xml.get("driver", "type");
    return format.isEmpty() ? "raw" : format;
  }

  int sectorBytes() {
    String stated = xml.get("blockio", "logical_block_size");
    return stated.isEmpty() ? 512 : Integer.parseInt(stated);
  }

  /** Whether QEMU decrypts it, or one of its backing files. */
  boolean isEncrypted() {
    return isEncrypted(xml);
  }

  static boolean isEncrypted(Xml disk) {
    return disk.tree().anyMatch(each -> each.name().equals("encryption"));
  }

  /** The names of the persistent bitmaps in its file. */
  List<String> storedBitmaps() {
    return qcow2.path("bitmaps").valueStream().map(each -> each.path("name").asString("")).toList();
  }

  boolean isLocalAndWritable() {
    return file != null && DiskFiles.isLocal(file) && Files.isWritable(file);
  }

  /** Why a dirty bitmap could miss writes to it; null if it cannot. */
  @Nullable String whyUntrackable() {
    if (xml.get("device").equals("lun")) {
      return "SCSI pass-through bypasses dirty bitmaps";
    }
    return xml.first("readonly") == null
        ? null
        : "the disk is attached read-only, and writes by other programs cannot be tracked";
  }

  /** Persistent bitmaps need qcow2 version 3, and miss direct writes to an external data file. */
  boolean supportsCheckpoints() {
    return format().equals("qcow2")
        && !qcow2.path("compat").asString("").equals("0.10")
        && qcow2.findValue("data-file") == null
        && xml.first("transient") == null
        && whyUntrackable() == null;
  }
}
