package io.intarsia.formats.image.archive;

import io.intarsia.formats.image.ContainerSignatures;
import io.intarsia.formats.image.TextSignature;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** What the name, the size and the first sector of a member say about it. */
public enum MemberKind {
  /** It has the signature or the extension of a disk image format. */
  DISK,
  /** Its name suits a raw disk or a nested archive, but also other files. */
  LIKELY_DISK,
  /** It is named like the kernel or initrd of a disk, as in {@code NAME.vmlinuz}. */
  BOOT_FILE,
  UNKNOWN,
  /** An image leaves it out. {@link ExtraMembers} decides about unused members of other kinds. */
  NOT_A_DISK;

  private static final int SECTOR = 512;
  private static final long SMALL_BYTES = 1 << 20;
  private static final String PACKED = "(\\.(gz|xz|zst|bz2|lzma|zip|tar))*";

  private static final Pattern DISK_NAME =
      Pattern.compile("(?i)(?!.*-ctk\\.vmdk$).*\\.(raw|qcow2?|vmdk|vdi|vhdx?|ova|ovf)" + PACKED);
  private static final Pattern LIKELY_NAME =
      Pattern.compile("(?i).*\\.(img|dd|iso|bin|hdd|disk|box|tgz|txz|tar|zip)" + PACKED);

  /** Boot files, firmware, and the state of VMware, VirtualBox and Hyper-V machines. */
  private static final Pattern MACHINE_FILE_NAME =
      Pattern.compile(
          "(?i)(vmlinu[xz]|bzImage|initrd|initramfs)([-.].*)?|.*-(vmlinuz|initrd)(-generic|-virtual)?"
              + "|kernel|(u-boot|bios|fw_jump|fw_payload)(-.*)?\\.bin"
              + "|nvram|tpmdata|.*-ctk\\.vmdk|vmmcores.*\\.gz|.*vhdx?\\.(mrt|rct)"
              + "|.*\\.(nvram|fd|rom|dtb|vmem|vmsn|vmss|vswp|lck|scoreboard|sav|vmcx|vmrs|vsv)");

  /**
   * Machine files that are formatted like disks: Hyper-V's firmware state, which has a GPT, and the
   * installation media that VMware's Easy Install leaves behind.
   */
  private static final Pattern FORMATTED_MACHINE_FILE_NAME =
      Pattern.compile("(?i).*\\.vmgs|autoinst\\.(flp|iso)");

  private static final Pattern BOOT_FILE_NAME =
      Pattern.compile("(?i).*[-._](vmlinu[xz]|kernel|initrd|initramfs|loader)(\\.(gz|xz|zst))?");

  private static final Pattern OTHER_MAGIC =
      Pattern.compile(
          String.join(
              "|",
              // Programs for Linux, Windows and macOS; crash dumps
              "\\x7FELF|MZ|[\\xCE\\xCF]\\xFA\\xED\\xFE|\\xCA\\xFE\\xBA\\xBE|MDMP",
              // Kernels for U-Boot, Arm and RISC-V
              "\\x27\\x05\\x19\\x56|.{36}\\x18\\x28\\x6F\\x01|.{56}(ARM\\x64|RSC\\x05)",
              // PDF, Office documents and Thumbs.db, property lists, Windows shortcuts
              "%PDF-|\\xD0\\xCF\\x11\\xE0|bplist00|L\\x00{3}\\x01\\x14\\x02",
              // Pictures and videos
              "\\x89PNG|\\xFF\\xD8\\xFF|GIF8|icns|RIFF|\\x1A\\x45\\xDF\\xA3|.{4}ftyp"),
          Pattern.DOTALL);

  /** Signatures, certificates, property lists and other binary files of arbitrary length. */
  private static final Pattern DOCUMENT_NAME =
      Pattern.compile(
          "(?i).*\\.(sig|sign|der|p7s|plist|permall|appinfo|appicon|menudata|nib|ico|bmp|tiff?"
              + "|docx|xlsx|pptx|od[tsp]|txt|log|log\\.gz)");

  public static MemberKind of(ArchiveMember member) throws IOException {
    String name = Archives.baseName(member.name());
    byte[] head = member.head(SECTOR);
    if (member.size() == 0) {
      return NOT_A_DISK;
    } else if (ContainerSignatures.isContainer(head) || DISK_NAME.matcher(name).matches()) {
      return DISK;
    } else if (FORMATTED_MACHINE_FILE_NAME.matcher(name).matches()) {
      return NOT_A_DISK;
    }
    boolean hasWholeSectors = member.size() % SECTOR == 0;
    boolean isMachineFile = MACHINE_FILE_NAME.matcher(name).matches();
    if (isMachineFile && !(hasWholeSectors && isBootSector(head) && !hasOtherMagic(head))) {
      return NOT_A_DISK;
    } else if (BOOT_FILE_NAME.matcher(name).matches()) {
      return BOOT_FILE;
    } else if (LIKELY_NAME.matcher(name).matches()) {
      return LIKELY_DISK;
    } else if (hasOtherMagic(head) && !isBootSector(head)) {
      return NOT_A_DISK;
    }
    boolean hasDiskSize = hasWholeSectors && member.size() >= SMALL_BYTES;
    if (hasDiskSize && name.indexOf('.') < 0) {
      return LIKELY_DISK;
    }
    boolean isText = head.length > 0 && TextSignature.isText(head);
    boolean isDocument =
        DOCUMENT_NAME.matcher(name).matches() ? isText || !hasDiskSize : isText && !hasDiskSize;
    return isDocument ? NOT_A_DISK : UNKNOWN;
  }

  static boolean hasDiskName(ArchiveMember member) {
    String name = Archives.baseName(member.name());
    return DISK_NAME.matcher(name).matches() || LIKELY_NAME.matcher(name).matches();
  }

  private static boolean hasOtherMagic(byte[] head) {
    return OTHER_MAGIC.matcher(new String(head, StandardCharsets.ISO_8859_1)).lookingAt();
  }

  private static boolean isBootSector(byte[] head) {
    return head.length == SECTOR && head[SECTOR - 2] == 0x55 && head[SECTOR - 1] == (byte) 0xAA;
  }
}
