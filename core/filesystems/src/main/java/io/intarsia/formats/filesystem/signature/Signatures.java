package io.intarsia.formats.filesystem.signature;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.filesystem.fat.FatSignature;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Identifies a partition's contents by magic, with {@code blkid}'s names, for display only. */
public final class Signatures {

  /** Magic bytes at a fixed offset. */
  private record Signature(String name, long offset, byte[] magic) {
    Signature(String name, long offset, String magic) {
      this(name, offset, magic.getBytes(StandardCharsets.ISO_8859_1));
    }

    boolean isOn(ByteSource source) throws IOException {
      return has(source, offset, magic);
    }
  }

  /** Containers come first, because the signatures of their contents may be visible too. */
  private static final List<Signature> FIXED =
      List.of(
          new Signature("crypto_LUKS", 0, "LUKS\u00BA\u00BE"),
          new Signature("BitLocker", 3, "-FVE-FS-"),
          new Signature("xfs", 0, "XFSB"),
          new Signature("squashfs", 0, "hsqs"),
          new Signature("erofs", 1024, "\u00E2\u00E1\u00F5\u00E0"),
          new Signature("btrfs", 65600, "_BHRfS_M"),
          new Signature("f2fs", 1024, "\u0010 \u00F5\u00F2"),
          new Signature("ntfs", 3, "NTFS    "),
          new Signature("exfat", 3, "EXFAT   "),
          new Signature("iso9660", 32769, "CD001"),
          new Signature("udf", 32769, "BEA01"),
          new Signature("hfsplus", 1024, "H+"),
          new Signature("hfsplus", 1024, "HX"),
          new Signature("ReFS", 0, "\0\0\0ReFS\0"),
          new Signature("DM_snapshot_cow", 0, "SnAp"),
          new Signature("DM_verity_hash", 0, "verity\0\0"),
          new Signature("DM_integrity", 0, "integrt\0"),
          new Signature("ceph_bluestore", 0, "bluestore block device"),
          new Signature("vdo", 0, "dmvdo001"),
          new Signature("apfs", 32, "NXSB"),
          new Signature("stratis", 512, "!Stra0tis\u0086\u00FF\u0002^Arh"),
          new Signature("befs", 544, "BFS1"),
          new Signature("nilfs2", 1030, "44"),
          new Signature(
              "bcache", 4120, "\u00C6\u0085s\u00F6N\u001AE\u00CA\u0082e\u00F5\u007FH\u00BAm\u0081"),
          new Signature(
              "bcachefs",
              4120,
              "\u00C6\u0085s\u00F6f\u00CE\u0090\u00A9\u00D9j`\u00CF\u0080=\u00F7\u00EF"),
          new Signature("jfs", 32768, "JFS1"),
          new Signature("ocfs2", 1024, "OCFSV2"),
          new Signature("ocfs2", 2048, "OCFSV2"),
          new Signature("ocfs2", 4096, "OCFSV2"),
          new Signature("ocfs2", 8192, "OCFSV2"),
          new Signature("reiserfs", 65588, "ReIsErFs"),
          new Signature("reiserfs", 65588, "ReIsEr2Fs"),
          new Signature("reiserfs", 65588, "ReIsEr3Fs"),
          new Signature("reiserfs", 8244, "ReIsErFs"),
          new Signature("reiserfs", 8244, "ReIsEr2Fs"),
          new Signature("reiser4", 65536, "ReIsEr4"),
          new Signature("gfs2", 65536, "\u0001\u0016\u0019p"),
          new Signature("ufs", 66908, "\u0019\u0001T\u0019"),
          new Signature("ufs", 66908, "\u0019T\u0001\u0019"),
          new Signature("ufs", 9564, "T\u0019\u0001\0"),
          new Signature("ufs", 9564, "\0\u0001\u0019T"),
          new Signature("VMFS_volume_member", 1 << 20, "\r\u00D0\u0001\u00C0"),
          new Signature("VMFS", 2 << 20, "^\u00F1\u00AB/"));

  private static final int SECTOR = 512;
  private static final int LVM_LABEL_SECTORS = 4;
  private static final byte[] LVM_LABEL = ascii("LABELONE");
  private static final byte[] LVM_TYPE = ascii("LVM2 001");
  private static final int LVM_TYPE_OFFSET = 24;

  private static final byte[] SWAP = ascii("SWAPSPACE2");
  private static final byte[] OLD_SWAP = ascii("SWAP-SPACE");
  private static final byte[] SUSPEND = ascii("S1SUSPEND");
  private static final int[] PAGE_SIZES = {4096, 8192, 16384, 65536};

  private static final long RAID_MAGIC = 0xA92B4EFCL;
  private static final int RAID_BLOCK = 4096;
  private static final long OLD_RAID_ALIGNMENT = 65536;

  /** The ring of uberblocks in the first label of a ZFS pool's member. */
  private static final int UBERBLOCKS = 128 << 10;

  private static final int UBERBLOCK = 1024;
  private static final long UBERBLOCK_MAGIC = 0x00BAB10CL;

  private static final int EXT_MAGIC_OFFSET = 1024 + 56;
  private static final int EXT_MAGIC = 0xEF53;

  private Signatures() {}

  /** The content type, or null. Reads a few hundred bytes, or 128 KiB if nothing is found. */
  public static @Nullable String name(ByteSource source) throws IOException {
    if (isRaid(source)) {
      return "linux_raid_member";
    }
    if (isLvm(source)) {
      return "LVM2_member";
    }
    String swap = swap(source);
    if (swap != null) {
      return swap;
    }
    if (FatSignature.isBitLockerToGo(source)) {
      return "BitLocker";
    }
    for (Signature signature : FIXED) {
      if (signature.isOn(source)) {
        return signature.name();
      }
    }
    String ext = ext(source);
    if (ext != null) {
      return ext;
    }
    if (FatSignature.recognises(source)) {
      return "vfat";
    }
    return isZfs(source) ? "zfs_member" : null;
  }

  /** A rarely written pool has few uberblocks, anywhere in the ring. */
  private static boolean isZfs(ByteSource source) throws IOException {
    if (source.size() < 2 * UBERBLOCKS) {
      return false;
    }
    byte[] ring = source.read(UBERBLOCKS, UBERBLOCKS);
    for (int at = 0; at < ring.length; at += UBERBLOCK) {
      long magic = LittleEndian.i64(ring, at);
      if (magic == UBERBLOCK_MAGIC || Long.reverseBytes(magic) == UBERBLOCK_MAGIC) {
        return true;
      }
    }
    return false;
  }

  private static boolean isLvm(ByteSource source) throws IOException {
    for (long at = 0; at < LVM_LABEL_SECTORS * SECTOR; at += SECTOR) {
      if (has(source, at, LVM_LABEL) && has(source, at + LVM_TYPE_OFFSET, LVM_TYPE)) {
        return true;
      }
    }
    return false;
  }

  /** The magic ends the first page, whatever the machine's page size was. */
  private static @Nullable String swap(ByteSource source) throws IOException {
    for (int page : PAGE_SIZES) {
      if (has(source, page - SWAP.length, SWAP) || has(source, page - SWAP.length, OLD_SWAP)) {
        return "swap";
      }
      if (has(source, page - SWAP.length, SUSPEND)) {
        return "swsuspend";
      }
    }
    return null;
  }

  /** Superblock 1.1 at the start, 1.2 at 4 KiB, 1.0 and 0.90 near the end. */
  private static boolean isRaid(ByteSource source) throws IOException {
    long size = source.size();
    long sectors = size / SECTOR;
    long v10 = ((sectors - 16) & ~7L) * SECTOR;
    long v09 = (size & -OLD_RAID_ALIGNMENT) - OLD_RAID_ALIGNMENT;
    return isRaidAt(source, 0)
        || isRaidAt(source, RAID_BLOCK)
        || isRaidAt(source, v10)
        || isRaidAt(source, v09);
  }

  private static boolean isRaidAt(ByteSource source, long offset) throws IOException {
    if (offset < 0 || offset > source.size() - RAID_BLOCK) {
      return false;
    }
    return LittleEndian.u32(source.read(offset, Integer.BYTES), 0) == RAID_MAGIC;
  }

  /** As in {@code blkid}: a journal implies ext3, and a feature that ext3 lacks implies ext4. */
  private static @Nullable String ext(ByteSource source) throws IOException {
    int superblock = EXT_MAGIC_OFFSET - 56;
    if (source.size() < superblock + 1024) {
      return null;
    }
    byte[] bytes = source.read(superblock, 256);
    if (LittleEndian.u16(bytes, 56) != EXT_MAGIC) {
      return null;
    }
    long compatible = LittleEndian.u32(bytes, 92);
    long incompatible = LittleEndian.u32(bytes, 96);
    long readOnly = LittleEndian.u32(bytes, 100);
    if ((incompatible & 0x8) != 0) {
      return "jbd";
    }
    boolean beyondExt3 = (incompatible & ~0x16L) != 0 || (readOnly & ~0x7L) != 0;
    if (beyondExt3) {
      return "ext4";
    }
    return (compatible & 0x4) != 0 ? "ext3" : "ext2";
  }

  private static boolean has(ByteSource source, long offset, byte[] magic) throws IOException {
    if (offset > source.size() - magic.length) {
      return false;
    }
    byte[] there = source.read(offset, magic.length);
    return Arrays.equals(there, magic);
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }
}
