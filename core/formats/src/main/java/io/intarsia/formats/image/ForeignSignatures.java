package io.intarsia.formats.image;

import io.intarsia.bytes.ByteSource;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.archive.Archives;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** Identifies known non-disk files for which there is no reader. */
enum ForeignSignatures {
  VMA("VMA\0", "a Proxmox VE backup (VMA); extract its disks with 'vma extract'"),
  SEVEN_ZIP("7z\u00BC\u00AF'\u001C", "a 7z archive; " + Archives.UNPACK_IT),
  RAR("Rar!\u001A\u0007", "a RAR archive; " + Archives.UNPACK_IT),
  CABINET("MSCF\0\0\0\0", "a cabinet archive; " + Archives.UNPACK_IT),
  XAR("xar!\0", "a xar archive; " + Archives.UNPACK_IT),
  CPIO("07070", "a cpio archive; " + Archives.UNPACK_IT),
  AR("!<arch>\n", "an ar archive, such as a Debian package"),
  RPM("\u00ED\u00AB\u00EE\u00DB", "an RPM package"),
  WIM("MSWIM\0\0\0", "a Windows file archive (WIM), not a disk image"),
  LZ4("\u0004\"M\u0018", "compressed with lz4; decompress it first"),
  LZOP("\u0089LZO\0", "compressed with lzop; decompress it first"),
  LZIP("LZIP\u0001", "compressed with lzip; decompress it first"),
  COMPRESS("\u001F\u009D\u0090", "compressed with Unix compress (.Z); decompress it first"),
  PARTCLONE("partclone-image", "a partclone image; restore it to a raw file first"),
  EWF("EVF\t\r\n\u00FF\0", "a forensic image (EWF); convert it to a raw disk with 'ewfexport'"),
  APPLE_SPARSE("sprs\0\0", "a macOS sparse image; convert it to a raw disk with 'hdiutil convert'"),
  SESPARSE(
      "\u00BE\u00BA\u00FE\u00CA\0\0\0\0",
      "a SESPARSE extent, which holds only the changes of a VMware snapshot; convert its .vmdk"
          + " descriptor with qemu-img first"),
  UML_COW(
      "OOOM\0\0\0",
      "a User-mode Linux COW file, which holds only changes; merge it with 'uml_moo' first"),
  DM_SNAPSHOT(
      "SnAp\u0001\0\0\0",
      "the COW store of an LVM snapshot, which holds only changes; check in the snapshot's volume"
          + " instead"),
  RBD_DIFF("rbd diff v", "a Ceph RBD diff, which holds only changes; use 'rbd export' instead"),
  BOCHS("Bochs Virtual HD Image", "a Bochs image; convert it with qemu-img first");

  /** The last 512 bytes of Apple's disk images begin with this. */
  private static final String DMG_TRAILER = "koly\0\0\0";

  private static final int SECTOR = 512;
  private static final String RAW = "to store only this file, use --format raw";

  /** VMware's and OVF's names for one of several files with parts of a disk. */
  private static final Pattern EXTENT_NAME =
      Pattern.compile("(?i).*(-f\\d{3,}\\.vmdk|\\.vmdk\\.\\d{9})");

  /** The part names that archivers and {@code split} use. Only the first part has a signature. */
  private static final Pattern ARCHIVE_PART_NAME =
      Pattern.compile(
          "(?i).*\\.((zip|7z|rar|tar|ova|tgz|gz|xz|zst|bz2)\\.\\d{2,3}|z\\d{2}|r\\d{2})");

  /** A tag, or the status line that {@code curl -i} saves in front of it. */
  private static final Pattern WEB_PAGE =
      Pattern.compile("(?i)\\s*+(<[!?a-z]|HTTP/[\\d.]++ \\d{3})");

  private static final int WEB_PAGE_HEAD_BYTES = 16 << 10;

  private final String magic;
  private final String what;

  ForeignSignatures(String magic, String what) {
    this.magic = magic;
    this.what = what;
  }

  /** Throws {@link UnsupportedException}, with advice, if the file is known not to be a disk. */
  static void refuse(ByteSource file) throws IOException {
    String where = file.description();
    String head = text(file, 0);
    for (ForeignSignatures each : values()) {
      if (head.startsWith(each.magic)) {
        throw new UnsupportedException(
            where, "the file is " + each.what + "; " + Archives.NO_ARCHIVE);
      }
    }
    if (file.size() >= SECTOR && text(file, file.size() - SECTOR).startsWith(DMG_TRAILER)) {
      throw new UnsupportedException(
          where, "the file is a macOS disk image (DMG); convert it with qemu-img first");
    }
    if (isWebPage(file)) {
      throw new UnsupportedException(
          where,
          "the file is a web page (HTML or XML), not a disk image; check the download URL, or use"
              + " --format raw to store the file unchanged");
    }
    if (ARCHIVE_PART_NAME.matcher(where).matches()) {
      throw new UnsupportedException(
          where, "the file is one part of a split archive; join the parts first; " + RAW);
    }
    if (EXTENT_NAME.matcher(where).matches()) {
      throw new UnsupportedException(
          where,
          "the file is one extent of a split disk. To store the whole disk, specify the small .vmdk"
              + " descriptor file and add --allow-backing DIR, where DIR contains the extents; "
              + RAW);
    }
  }

  /** A disk has control characters in its first sectors, whatever else it begins with. */
  private static boolean isWebPage(ByteSource file) throws IOException {
    byte[] head = file.read(0, (int) Math.min(WEB_PAGE_HEAD_BYTES, file.size()));
    String text = TextSignature.of(head);
    return WEB_PAGE.matcher(text).lookingAt() && TextSignature.isText(head);
  }

  private static String text(ByteSource file, long fileOffset) throws IOException {
    int length = (int) Math.min(Attachment.MAX_BYTES, Math.min(32, file.size() - fileOffset));
    return new String(file.read(fileOffset, length), StandardCharsets.ISO_8859_1);
  }
}
