package io.intarsia.formats.image;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.MemorySource;
import java.io.IOException;
import java.util.Arrays;
import java.util.regex.Pattern;

/** Detects container formats by their first and last sectors, like {@code qemu-img info}. */
public final class ContainerSignatures {
  private static final int SECTOR = 512;
  private static final long QCOW_MAGIC = 0x514649FBL;
  private static final long QED_MAGIC = 0x51454400L;

  /** Of Parallels disks: {@code WithoutF} and {@code WithouFr}. */
  private static final long PARALLELS_MAGIC = 0x576974686F757446L;

  private static final long PARALLELS_EXTENDED_MAGIC = 0x576974686F754672L;
  private static final long VMDK3_MAGIC = 0x434F5744L;
  private static final long VMDK4_MAGIC = 0x4B444D56L;
  private static final int VDI_MAGIC_OFFSET = 64;
  private static final long VDI_MAGIC = 0xBEDA107FL;
  private static final long VHD_MAGIC = 0x636F6E6563746978L;

  /** Virtual PC before 2004 left out the last byte. */
  private static final int OLD_VHD_FOOTER = 511;

  private static final long VHDX_MAGIC = 0x7668647866696C65L;

  /** A VMDK descriptor file, a text: its first line has several spellings, or is missing. */
  private static final Pattern VMDK_DESCRIPTOR =
      Pattern.compile("(?im)^\\s*(#\\s*disk\\s*descriptor\\s*file|createType\\s*=)");

  /** A descriptor is a text of a few lines; comments may precede it. */
  private static final int MAX_DESCRIPTOR_HEAD = 1 << 16;

  private static final long MAX_DESCRIPTOR_BYTES = 1 << 20;

  private ContainerSignatures() {}

  /** The name of the format; {@code raw} for a file without a signature. */
  public static String recognise(ByteSource file) throws IOException {
    byte[] head = new byte[SECTOR];
    file.read(0, head, 0, (int) Math.min(SECTOR, file.size()));
    long magic = BigEndian.u32(head, 0);
    long longMagic = BigEndian.i64(head, 0);
    if (magic == QCOW_MAGIC) {
      return BigEndian.u32(head, 4) == 1 ? "qcow" : "qcow2";
    }
    if (magic == VMDK3_MAGIC || magic == VMDK4_MAGIC) {
      return "vmdk";
    }
    if (LittleEndian.u32(head, VDI_MAGIC_OFFSET) == VDI_MAGIC) {
      return "vdi";
    }
    if (longMagic == VHDX_MAGIC) {
      return "vhdx";
    }
    if (isVhd(file, longMagic)) {
      return "vhd";
    }
    String other = withoutReader(magic, longMagic);
    return other.equals(RawImage.FORMAT) && isVmdkDescriptor(file) ? "vmdk" : other;
  }

  /** Whether these leading bytes identify a format other than raw. */
  public static boolean isContainer(byte[] head) throws IOException {
    return head.length > 0
        && !recognise(new MemorySource("head", Arrays.copyOf(head, SECTOR)))
            .equals(RawImage.FORMAT);
  }

  public static boolean isVmdkDescriptor(ByteSource file) throws IOException {
    return file.size() <= MAX_DESCRIPTOR_BYTES
        && isVmdkDescriptor(file.read(0, (int) Math.min(MAX_DESCRIPTOR_HEAD, file.size())));
  }

  /** Whether these are the first bytes of a VMDK descriptor, or all of it. */
  public static boolean isVmdkDescriptor(byte[] head) {
    return VMDK_DESCRIPTOR.matcher(TextSignature.of(head)).find();
  }

  /** Names known non-disk formats for which there is no reader. */
  private static String withoutReader(long magic, long longMagic) {
    if (magic == QED_MAGIC) {
      return "qed";
    }
    boolean parallels = longMagic == PARALLELS_MAGIC || longMagic == PARALLELS_EXTENDED_MAGIC;
    return parallels ? "parallels" : RawImage.FORMAT;
  }

  /** A dynamic VHD has a copy of the footer in front, a fixed one only the footer. */
  private static boolean isVhd(ByteSource file, long head) throws IOException {
    return head == VHD_MAGIC || isVhdFooter(file, SECTOR) || isVhdFooter(file, OLD_VHD_FOOTER);
  }

  private static boolean isVhdFooter(ByteSource file, int length) throws IOException {
    long footer = file.size() - length;
    return footer >= 0 && BigEndian.i64(file.read(footer, Long.BYTES), 0) == VHD_MAGIC;
  }
}
