package io.intarsia.boot.machine;

import io.intarsia.boot.machine.Machine.Firmware;
import io.intarsia.bytes.ByteSource;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.cloud.CloudVersion;
import io.intarsia.library.reference.ImageReference;
import io.intarsia.library.reference.PathReference;
import io.intarsia.library.tree.FileTree;
import io.intarsia.library.tree.OpenTrees;
import io.intarsia.library.tree.StoredVersion;
import io.intarsia.library.view.TreePath;
import io.intarsia.library.view.VersionDetails.DiskDetails;
import io.intarsia.library.view.VersionDetails.PartitionDetails;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds out with which firmware a version boots. */
public final class Firmwares {
  static final Set<String> EFI_SYSTEM = Set.of("c12a7328-f81f-11d2-ba4b-00a0c93ec93b", "0xef");

  private static final Set<String> BIOS_BOOT = Set.of("21686148-6449-6e6f-744e-656564454649");
  private static final int BOOT_CODE_BYTES = 440;

  /** GRUB's core image is smaller. */
  private static final int MAX_LOADER_BYTES = 1 << 20;

  /** Where a root, boot or EFI system partition has the loaders and their menus. */
  private static final List<String> BOOT_DIRECTORIES =
      List.of("/boot", "/EFI", "/efi", "/grub", "/grub2", "/loader");

  private Firmwares() {}

  /** The one that OpenStack is told to use, or else the one that suits the first disk. */
  static Firmware usual(
      LibraryServices library, ImageReference image, DiskDetails first, Architecture architecture)
      throws IOException {
    if (architecture != Architecture.X86) {
      return partitions(first, EFI_SYSTEM).isEmpty() ? Firmware.BIOS : Firmware.UEFI;
    }
    Firmware declared = declared(library, image);
    if (declared != null) {
      return declared;
    }
    // Many cloud images support both. BIOS starts faster and needs no further package.
    boolean bios =
        partitions(first, EFI_SYSTEM).isEmpty()
            || (!partitions(first, BIOS_BOOT).isEmpty() && hasBootCode(library, image, 0));
    return bios ? Firmware.BIOS : Firmware.UEFI;
  }

  /** A version that is not in the cloud yet will inherit the properties of the last that is. */
  private static @Nullable Firmware declared(LibraryServices library, ImageReference image)
      throws IOException {
    String type = null;
    for (CloudVersion each : library.inspection().cloudVersions(image.name())) {
      if (each.version() <= Objects.requireNonNull(image.version())) {
        type = each.firmware();
      }
    }
    return "uefi".equalsIgnoreCase(type)
        ? Firmware.UEFI
        : "bios".equalsIgnoreCase(type) ? Firmware.BIOS : null;
  }

  /**
   * The other firmware of a disk for both BIOS and UEFI, if the boot files have changed since a
   * previous version; otherwise null. It counts even if the change has removed its loader.
   */
  public static @Nullable Firmware alsoAffected(
      LibraryServices library, Machine machine, ImageReference previous) throws IOException {
    ImageReference image = machine.image();
    DiskDetails disk = library.show(image).disks().getFirst();
    if (machine.backup() != null
        || machine.architecture() != Architecture.X86
        || partitions(disk, EFI_SYSTEM).isEmpty()
        || partitions(disk, BIOS_BOOT).isEmpty()) {
      return null;
    }
    Firmware other = machine.firmware() == Firmware.BIOS ? Firmware.UEFI : Firmware.BIOS;
    boolean isSupported = hasLoader(library, image, other) || hasLoader(library, previous, other);
    return isSupported && !bootFiles(library, image).equals(bootFiles(library, previous))
        ? other
        : null;
  }

  private static boolean hasLoader(LibraryServices library, ImageReference image, Firmware firmware)
      throws IOException {
    if (firmware == Firmware.BIOS) {
      return hasBootCode(library, image, 0);
    }
    DiskDetails disk = library.show(image).disks().getFirst();
    return new GuestFiles(library, image)
        .fallbackLoaders(partitions(disk, EFI_SYSTEM)).stream()
            .anyMatch("BOOTX64.EFI"::equalsIgnoreCase);
  }

  /** The code that a BIOS runs, and the fingerprints of the directories with boot files. */
  private static List<Object> bootFiles(LibraryServices library, ImageReference image)
      throws IOException {
    List<Object> found = new ArrayList<>(List.of(read(library, image, 0, 0, BOOT_CODE_BYTES)));
    for (PartitionDetails each : partitions(library.show(image).disks().getFirst(), BIOS_BOOT)) {
      long offset = Objects.requireNonNullElse(each.offset(), 0L);
      found.add(read(library, image, 0, offset, Math.min(each.length(), MAX_LOADER_BYTES)));
    }
    try (OpenTrees trees = library.openTrees()) {
      StoredVersion version = trees.version(image);
      List<@Nullable String> places = new ArrayList<>(version.partitions());
      if (new GuestFiles(library, image).areReadable()) {
        places.add(null); // the root directory may be a subvolume
      }
      for (String place : places) {
        for (String directory : BOOT_DIRECTORIES) {
          byte[] name = directory.getBytes(StandardCharsets.UTF_8);
          TreePath path = version.find(new PathReference(image, place, name));
          Object tree = path == null ? null : FileTree.entryOf(path).stored().directory();
          found.add(Objects.requireNonNullElse(tree, "none"));
        }
      }
    }
    return found;
  }

  /** Whether a disk's first sector has any code for a BIOS to run. */
  static boolean hasBootCode(LibraryServices library, ImageReference image, int disk)
      throws IOException {
    ByteBuffer code = read(library, image, disk, 0, BOOT_CODE_BYTES);
    return !code.equals(ByteBuffer.allocate(code.capacity()));
  }

  private static ByteBuffer read(
      LibraryServices library, ImageReference image, int disk, long offset, long maxBytes)
      throws IOException {
    try (ByteSource source = library.openDisk(image, disk)) {
      byte[] bytes = new byte[(int) Math.clamp(source.size() - offset, 0, maxBytes)];
      source.read(Math.min(offset, source.size()), bytes, 0, bytes.length);
      return ByteBuffer.wrap(bytes);
    }
  }

  static List<PartitionDetails> partitions(DiskDetails disk, Set<String> types) {
    return disk.partitions().stream().filter(each -> types.contains(each.type())).toList();
  }
}
