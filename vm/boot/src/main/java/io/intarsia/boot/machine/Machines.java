package io.intarsia.boot.machine;

import io.intarsia.backup.StoredMachine;
import io.intarsia.backup.libvirt.Xml;
import io.intarsia.boot.machine.Machine.Bus;
import io.intarsia.boot.machine.Machine.Disk;
import io.intarsia.boot.machine.Machine.Firmware;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.view.VersionDetails;
import io.intarsia.library.view.VersionDetails.DiskDetails;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Chooses the hardware for a version: from a backup's definition, otherwise from the disk. */
public final class Machines {
  /** Each disk may need a PCI slot. */
  private static final int MAX_DISKS = 20;

  private Machines() {}

  /**
   * Describes the machine for a version.
   *
   * @param firmware null to detect it
   * @throws UnsupportedGuestException if the version cannot boot from its disks on a supported
   *     machine
   */
  public static Machine of(
      LibraryServices library, ImageReference image, @Nullable Firmware firmware)
      throws IOException {
    VersionDetails version = library.show(image);
    ImageReference resolved =
        new ImageReference(version.summary().image(), version.summary().version());
    if (version.disks().isEmpty() || version.disks().size() > MAX_DISKS) {
      throw new UnsupportedGuestException(
          "%s has %d disks; only images with 1 to %d disks can be booted"
              .formatted(resolved, version.disks().size(), MAX_DISKS));
    }
    StoredMachine backup = StoredMachine.of(library, version);
    if (backup != null) {
      return ofBackup(resolved, version, backup, firmware);
    }
    GuestFiles files = new GuestFiles(library, resolved);
    DiskDetails first = version.disks().getFirst();
    Architecture architecture =
        GuestArchitecture.detect(files, Firmwares.partitions(first, Firmwares.EFI_SYSTEM));
    boolean virtio = !files.isWindows();
    List<Disk> disks =
        version.disks().stream()
            .map(disk -> new Disk(virtio ? Bus.VIRTIO : Bus.SATA, Map.of(), sectorBytes(disk)))
            .toList();
    if (firmware == null) {
      firmware = Firmwares.usual(library, resolved, first, architecture);
    }
    Firmware supported = supported(firmware, architecture, resolved);
    return new Machine(resolved, architecture, supported, true, disks, 0, virtio, "", null);
  }

  /** An arm64 machine has no BIOS, and needs no special build for Secure Boot. */
  private static Firmware supported(
      Firmware wanted, Architecture architecture, ImageReference image)
      throws UnsupportedGuestException {
    if (architecture == Architecture.X86) {
      return wanted;
    } else if (wanted == Firmware.BIOS) {
      throw new UnsupportedGuestException(
          image
              + " is an arm64 system and needs UEFI with an EFI system partition; only x86 guests"
              + " can boot without");
    }
    return Firmware.UEFI;
  }

  /** Whether a BIOS would find only zeros to run, and hang without a message. */
  public static boolean lacksBootCode(LibraryServices library, Machine machine) throws IOException {
    if (machine.firmware() != Firmware.BIOS) {
      return false;
    }
    for (int disk = 0; disk < machine.disks().size(); disk++) {
      if (Firmwares.hasBootCode(library, machine.image(), disk)) {
        return false;
      }
    }
    return true;
  }

  private static int sectorBytes(DiskDetails disk) {
    return disk.sectorBytes() == 4096 ? 4096 : 512;
  }

  private static Machine ofBackup(
      ImageReference image,
      VersionDetails version,
      StoredMachine backup,
      @Nullable Firmware firmware)
      throws IOException {
    Xml domain = Xml.parse(backup.definition());
    Architecture architecture = GuestArchitecture.named(domain.get("os/type", "arch"), image);
    if (domain.first("os/kernel") != null) {
      throw new UnsupportedGuestException(
          image
              + " uses direct kernel boot, which needs libvirt; use 'intarsia restore' to start"
              + " it");
    }
    Firmware chosen =
        supported(firmware == null ? firmware(domain) : firmware, architecture, image);
    boolean q35 =
        architecture == Architecture.ARM64
            || domain.get("os/type", "machine").contains("q35")
            || chosen == Firmware.SECURE_UEFI;
    List<Disk> disks = new ArrayList<>();
    int bootDisk = 0;
    int bootOrder = Integer.MAX_VALUE;
    for (int i = 0; i < backup.disks().size(); i++) {
      BackupDisk disk = BackupDisk.of(domain, backup.disks().get(i).target());
      if (disk.bootOrder() < bootOrder) {
        bootOrder = disk.bootOrder();
        bootDisk = i;
      }
      disks.add(disk.hardware(q35, sectorBytes(version.disks().get(i))));
    }
    String nicModel = domain.get("devices/interface/model", "type");
    String mac =
        validOrEmpty(
            domain.get("devices/interface/mac", "address"), "(\\p{XDigit}{2}:){5}\\p{XDigit}{2}");
    boolean virtio = nicModel.isEmpty() || nicModel.startsWith("virtio");
    return new Machine(image, architecture, chosen, q35, disks, bootDisk, virtio, mac, backup);
  }

  private static Firmware firmware(Xml domain) {
    boolean secure = domain.get("os/loader", "secure").equals("yes");
    boolean uefi =
        domain.get("os", "firmware").equals("efi")
            || domain.get("os/loader", "type").equals("pflash")
            || domain.first("os/varstore") != null;
    return !uefi ? Firmware.BIOS : secure ? Firmware.SECURE_UEFI : Firmware.UEFI;
  }

  /** Warnings about the disks of a backup that have another kind of controller than in its VM. */
  public static List<String> warnings(Machine machine) throws IOException {
    StoredMachine backup = machine.backup();
    if (backup == null) {
      return List.of();
    }
    Xml domain = Xml.parse(backup.definition());
    List<String> warnings = new ArrayList<>();
    for (int i = 0; i < backup.disks().size(); i++) {
      String warning =
          BackupDisk.of(domain, backup.disks().get(i).target())
              .warning(machine.disks().get(i).bus());
      if (warning != null) {
        warnings.add(machine.image() + ": " + warning);
      }
    }
    return warnings;
  }

  private static String validOrEmpty(String text, String pattern) {
    return text.matches(pattern) ? text : "";
  }
}
