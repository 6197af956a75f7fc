package io.intarsia.formats.image.archive;

import io.intarsia.bytes.MemorySource;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.ContainerSignatures;
import io.intarsia.formats.image.compressed.Compression;
import io.intarsia.formats.image.compressed.PlainStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import java.util.regex.Pattern;

/** Tells a disk without a container format from the other files of an archive. */
final class DiskEvidence {
  private static final int HEAD_BYTES = 68 << 10;
  private static final Set<Long> FLOPPY_BYTES = Set.of(1440L << 10, 2880L << 10);
  private static final Pattern FLOPPY_NAME =
      Pattern.compile("(?i).*(floppy(\\.img)?|\\.flp|\\.vfd)");

  /** Raw disks, CDs, and the numbered parts of a split file. */
  private static final Pattern DISK_NAME =
      Pattern.compile(
          "(?i).*\\.(img|dd|iso|hdd|disk|box|\\d{3,})(\\.(gz|xz|zst|bz2|lzma|zip|tar|7z))*");

  private static final Pattern FORMATTED =
      Pattern.compile(
          String.join(
              "|",
              // A partition table, FAT or NTFS, but not the boot sector of a Linux kernel
              ".{510}\\x55\\xAA(?!..HdrS)",
              // XFS, squashfs, LUKS, LVM, ext4, EROFS, ISO 9660 and btrfs
              "XFSB|hsqs|LUKS\\xBA\\xBE|.{512}LABELONE|.{1080}\\x53\\xEF|.{1024}\\xE2\\xE1\\xF5\\xE0",
              ".{32769}CD001|.{65600}_BHRfS_M"),
          Pattern.DOTALL);

  private DiskEvidence() {}

  /** Whether its name or content is that of a disk other than a floppy. */
  static boolean isDisk(ArchiveMember member) throws IOException {
    if (MemberKind.of(member) == MemberKind.DISK) {
      return true;
    } else if (FLOPPY_BYTES.contains(member.size())
        || FLOPPY_NAME.matcher(member.name()).matches()) {
      return false;
    }
    byte[] head = plainHead(member);
    return DISK_NAME.matcher(member.name()).matches()
        || ContainerSignatures.isContainer(head)
        || FORMATTED.matcher(new String(head, StandardCharsets.ISO_8859_1)).lookingAt();
  }

  static boolean isCd(ArchiveMember member) throws IOException {
    return new String(plainHead(member), StandardCharsets.ISO_8859_1).startsWith("CD001", 32769);
  }

  private static byte[] plainHead(ArchiveMember member) throws IOException {
    byte[] head = member.head(HEAD_BYTES);
    Compression compression = Compression.of(new MemorySource(member.name(), head), null);
    if (compression == null) {
      return head;
    }
    try (PlainStream in =
        compression.open(new MemorySource(member.name(), member.head(ExtraMembers.MAX_BYTES)))) {
      return in.readNBytes(HEAD_BYTES);
    } catch (MalformedException | UnsupportedException e) {
      return head; // it only begins like a compressed file
    }
  }
}
