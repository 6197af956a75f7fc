package io.intarsia.backup.take;

import io.intarsia.backup.libvirt.Json;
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

/**
 * The files of a stopped VM's disk, whose metadata shows whether the disk has been written to.
 *
 * @param files the regular files of its backing chain
 * @param layout how QEMU interprets them
 * @param conclusive whether these files hold all of the disk's data, on local file systems
 */
record DiskFiles(List<Path> files, String layout, boolean conclusive) {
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

  static boolean isLocal(Path file) {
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
  static DiskFiles of(Virsh virsh, Xml disk, Json image) throws IOException {
    List<Path> files = new ArrayList<>();
    StringBuilder layout = new StringBuilder();
    // External data files and VMDK extents are not part of libvirt's chain.
    boolean conclusive =
        !image.members().isEmpty() && !image.contains("data-file") && !image.contains("extents");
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
    return new DiskFiles(files, layout.toString(), conclusive);
  }

  /** A digest of the files' current identity, size, mtime and ctime. */
  String fingerprint() throws IOException {
    StringBuilder text = new StringBuilder(layout);
    for (Path file : files) {
      text.append(
          new TreeMap<>(Files.readAttributes(file, "unix:dev,ino,size,lastModifiedTime,ctime")));
    }
    return UUID.nameUUIDFromBytes(text.toString().getBytes(StandardCharsets.UTF_8)).toString();
  }
}
