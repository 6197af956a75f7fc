package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Virsh;
import io.intarsia.backup.libvirt.Xml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * The files of a stopped VM's disk, whose metadata shows whether the disk has been written to.
 *
 * @param files the regular files of its backing chain
 * @param fingerprint a digest of their format, identity, size, mtime and ctime; empty unless they
 *     hold all of the disk's data, on local file systems
 * @param written their identity, size and mtime
 */
public record DiskFiles(List<Path> files, String fingerprint, String written) {
  /** File systems that only this host writes to, and that keep a reliable ctime. */
  private static final Set<String> LOCAL =
      Set.of(
          "ext2",
          "ext3",
          "ext4",
          "xfs",
          "btrfs",
          "zfs",
          "f2fs",
          "bcachefs",
          "jfs",
          "reiserfs",
          "tmpfs",
          "overlay");

  private static final String WRITE_ATTRIBUTES = "unix:dev,ino,size,lastModifiedTime";

  public static boolean isLocal(Path file) {
    try {
      return LOCAL.contains(Files.getFileStore(file).type());
    } catch (IOException e) {
      return false;
    }
  }

  /**
   * Lists the files of a disk.
   *
   * @param disk its element in the XML of the domain that has it open, with the resolved chain
   * @param image QEMU's description of it
   */
  static DiskFiles of(Virsh virsh, Xml disk, JsonNode image) throws IOException {
    List<Path> files = new ArrayList<>();
    StringBuilder layout = new StringBuilder();
    // External data files and VMDK extents are not part of libvirt's chain.
    boolean conclusive =
        !image.isEmpty()
            && image.findValue("data-file") == null
            && image.findValue("extents") == null;
    for (Xml layer = disk;
        layer != null && layer.first("source") != null;
        layer = layer.first("backingStore")) {
      Path file = VmDisk.regularFile(virsh, layer);
      conclusive &= file != null && isLocal(file);
      if (file != null) {
        files.add(file);
      }
      layout.append(layer.get("driver", "type")).append(layer.get("format", "type"));
      layout.append(layer.all("source/slices")).append(layer.all("source/encryption"));
    }
    String written = attributes(files, WRITE_ATTRIBUTES);
    byte[] all =
        (layout + written + attributes(files, "unix:ctime")).getBytes(StandardCharsets.UTF_8);
    return new DiskFiles(files, conclusive ? UUID.nameUUIDFromBytes(all).toString() : "", written);
  }

  /**
   * Whether a file has been written to since it was listed. The ctime does not count here: a failed
   * attempt to start the VM changes it.
   */
  boolean wereModified() throws IOException {
    return !attributes(files, WRITE_ATTRIBUTES).equals(written);
  }

  /** A digest of the identity, size and mtime of a disk's backing files, given its live XML. */
  static String backing(Virsh virsh, Xml disk) throws IOException {
    Xml below = disk.first("backingStore");
    String files = below == null ? "" : of(virsh, below, MissingNode.getInstance()).written;
    return UUID.nameUUIDFromBytes(files.getBytes(StandardCharsets.UTF_8)).toString();
  }

  private static String attributes(List<Path> files, String names) throws IOException {
    StringBuilder text = new StringBuilder();
    for (Path file : files) {
      text.append(new TreeMap<>(Files.readAttributes(file, names)));
    }
    return text.toString();
  }
}
