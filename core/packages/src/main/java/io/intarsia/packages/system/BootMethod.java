package io.intarsia.packages.system;

import io.intarsia.packages.files.SystemFile;
import io.intarsia.packages.files.SystemTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** How a machine can start a disk. */
public final class BootMethod {
  private static final String BIOS_BOOT_PARTITION = "21686148-6449-6e6f-744e-656564454649";
  private static final int CODE_BYTES = 440;
  private static final int PARTITIONS = 446;
  private static final int PARTITION_BYTES = 16;
  private static final int SIGNATURE = 510;
  private static final int ACTIVE = 0x80;

  private BootMethod() {}

  /**
   * Detects the boot method from each disk's first 512 bytes, the lower-case partition types and
   * any UEFI loaders. See {@link io.intarsia.packages.OperatingSystem#boot}.
   */
  public static @Nullable String of(
      List<byte[]> firstSectors, List<String> partitionTypes, List<SystemTree> fileSystems)
      throws IOException {
    boolean bios = partitionTypes.contains(BIOS_BOOT_PARTITION);
    for (byte[] sector : firstSectors) {
      bios |= hasCode(sector);
    }
    boolean uefi = false;
    for (SystemTree tree : fileSystems) {
      uefi |= hasLoader(tree);
    }
    return bios ? uefi ? "bios+uefi" : "bios" : uefi ? "uefi" : null;
  }

  /** GRUB's code, or other code and a partition that it starts. */
  private static boolean hasCode(byte[] sector) {
    String code = new String(sector, 0, CODE_BYTES, StandardCharsets.ISO_8859_1);
    if (code.isBlank() || code.chars().allMatch(each -> each == 0)) {
      return false;
    }
    boolean isActive = false;
    for (int at = PARTITIONS; at < SIGNATURE; at += PARTITION_BYTES) {
      isActive |= (sector[at] & 0xff) == ACTIVE;
    }
    return code.contains("GRUB") || isActive;
  }

  private static boolean hasLoader(SystemTree tree) throws IOException {
    for (SystemFile vendor : tree.list("/EFI")) {
      if (vendor.kind() == SystemFile.Kind.DIRECTORY) {
        for (SystemFile file : vendor.list()) {
          if (file.name().toLowerCase(Locale.ROOT).endsWith(".efi")) {
            return true;
          }
        }
      }
    }
    return false;
  }
}
