package io.intarsia.boot.machine;

import io.intarsia.backup.StoredMachine;
import io.intarsia.library.reference.ImageReference;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The hardware for a version. Versions are untrusted, so every value is from a fixed set or has
 * been validated, and none is a path.
 *
 * @param image with its version number
 * @param q35 whether the machine has PCI Express, like Q35 and the arm64 board, unlike i440FX
 * @param disks in the order of the version's disks
 * @param bootDisk an index into {@code disks}
 * @param virtioNetwork whether the guest is expected to have a virtio network driver
 * @param mac of the first NIC; empty for QEMU's default
 * @param backup null unless the version is a VM backup
 */
public record Machine(
    ImageReference image,
    Architecture architecture,
    Firmware firmware,
    boolean q35,
    List<Disk> disks,
    int bootDisk,
    boolean virtioNetwork,
    String mac,
    @Nullable StoredMachine backup) {

  /** arm64 guests use the serial console, and QEMU's displays for them are packaged separately. */
  public boolean hasScreen() {
    return architecture == Architecture.X86;
  }

  public enum Firmware {
    BIOS,
    UEFI,
    SECURE_UEFI
  }

  public enum Bus {
    VIRTIO,
    SCSI,
    SATA,
    IDE
  }

  /**
   * A disk.
   *
   * @param identity QEMU's properties from which the guest derives the names in /dev/disk/by-id
   * @param sectorBytes a power of 2
   */
  public record Disk(Bus bus, Map<String, String> identity, int sectorBytes) {}
}
