package io.intarsia.formats.filesystem.signature;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.filesystem.fat.FatSignature;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Identifies a partition's contents by magic, with {@code blkid}'s names. */
public final class Signatures {
  private static final List<Magic> FIXED =
      List.of(
          new Magic("xfs", 0, "XFSB"),
          new Magic("squashfs", 0, "hsqs"),
          new Magic("erofs", 1024, "\u00E2\u00E1\u00F5\u00E0"),
          new Magic("btrfs", 65600, "_BHRfS_M"),
          new Magic("f2fs", 1024, "\u0010 \u00F5\u00F2"),
          new Magic("ntfs", 3, "NTFS    "),
          new Magic("exfat", 3, "EXFAT   "),
          new Magic("iso9660", 32769, "CD001"),
          new Magic("udf", 32769, "BEA01"),
          new Magic("ReFS", 0, "\0\0\0ReFS\0"),
          new Magic("apfs", 32, "NXSB"),
          new Magic("befs", 544, "BFS1", "1SFB"),
          new Magic(
              "bcachefs",
              4120,
              "\u00C6\u0085s\u00F6f\u00CE\u0090\u00A9\u00D9j`\u00CF\u0080=\u00F7\u00EF"),
          new Magic("jfs", 32768, "JFS1"),
          new Magic("ocfs2", 1024, "OCFSV2"),
          new Magic("ocfs2", 2048, "OCFSV2"),
          new Magic("ocfs2", 4096, "OCFSV2"),
          new Magic("ocfs2", 8192, "OCFSV2"),
          new Magic("reiserfs", 65588, "ReIsErFs", "ReIsEr2Fs", "ReIsEr3Fs"),
          new Magic("reiserfs", 8244, "ReIsErFs", "ReIsEr2Fs"),
          new Magic("reiser4", 65536, "ReIsEr4"),
          new Magic("gfs2", 65536, "\u0001\u0016\u0019p"),
          ufs(8 << 10),
          ufs(64 << 10),
          new Magic("VMFS_volume_member", 1 << 20, "\r\u00D0\u0001\u00C0"),
          new Magic("VMFS", 2 << 20, "^\u00F1\u00AB/"));

  /** Rare or short magic numbers, and other systems' partition tables. They are tried last. */
  private static final List<Magic> RARE =
      List.of(
          ufs(0),
          ufs(256 << 10),
          new Magic("xfs_external_log", 0, "\u00FE\u00ED\u00BA\u00BE"),
          new Magic("squashfs3", 0, "sqsh"),
          new Magic("cramfs", 0, "E=\u00CD(", "(\u00CD=E"),
          new Magic("romfs", 0, "-rom1fs-"),
          new Magic("ubi", 0, "UBI#"),
          new Magic("ubifs", 0, "1\u0018\u0010\u0006"),
          new Magic("bfs", 0, "\u00CE\u00FA\u00AD\u001B"),
          new Magic("exfs", 0, "EXFS"),
          new Magic("zonefs", 0, "SFOZ"),
          new Magic("mpool", 0, "mpoolDev"),
          new Magic("drbdmanage_control_volume", 0, "$DRBDmgr=q"),
          new Magic("drbdproxy_datalog", 0, "DRBDdlh*"),
          new Magic("swsuspend", 0, "\u00ED\u00C3\u0002\u00E9\u0098V\u00E5\f"),
          new Magic("befs", 32, "BFS1", "1SFB"),
          new Magic("cs_fvault2", 88, "CS\u0001\0"),
          new Magic("vxfs", 1024, "\u00F5\u00FC\u0001\u00A5"),
          new Magic("vxfs", 8192, "\u00A5\u0001\u00FC\u00F5"),
          new Magic("nss", 4096, "SPB5"),
          new Magic("hpfs", 8192, "I\u00E8\u0095\u00F9"),
          new Magic("ocfs", 8192, "OracleCFS"),
          new Magic("scoutfs", 65540, "\u008BB<\u0010"),
          new Magic("sysv", 1016, " ~\u0018\u00FD", "\u00FD\u0018~ "),
          new Magic("xenix", 2048, "+UD", "DU+"),
          new Magic("aix", 0, "\u00C9\u00C2\u00D4\u00C1"),
          new Magic("sgi", 0, "\u000B\u00E5\u00A9A"),
          new Magic("mac", 512, "PM\0\0"),
          new Magic("bsd", 512, "WEV\u0082"),
          new Magic("solaris", 524, "\u00EE\u00DE\r`"),
          new Magic("hfsplus", 1024, "H+", "HX"),
          new Magic("hfs", 1024, "BD"),
          new Magic("nilfs2", 1030, "44"),
          new Magic("minix", 1040, "\u007F\u0013", "\u008F\u0013", "h$", "x$"),
          new Magic("minix", 1040, "\u0013\u007F", "\u0013\u008F", "$h", "$x"),
          new Magic("minix", 1048, "ZM", "MZ"),
          new Magic("LVM1_member", 0, "HM\u0001\0", "HM\u0002\0"),
          new Magic("sun", 508, "\u00DA\u00BE"));

  private static final Set<String> WITHOUT_FILES =
      Set.of(
          "swap",
          "swsuspend",
          "jbd",
          "xfs_external_log",
          "DM_verity_hash",
          "drbdmanage_control_volume");

  /** The magic of swap space ends the first page, whatever the machine's page size was. */
  private static final int[] PAGE_SIZES = {4096, 8192, 16384, 32768, 65536};

  private static final int SWAP_MAGIC_BYTES = 10;

  /** The ring of uberblocks in the first label of a ZFS pool's member. */
  private static final int UBERBLOCKS = 128 << 10;

  private static final int UBERBLOCK = 1024;
  private static final long UBERBLOCK_MAGIC = 0x00BAB10CL;

  private static final int EXT_MAGIC_OFFSET = 1024 + 56;
  private static final int EXT_MAGIC = 0xEF53;

  private Signatures() {}

  /** UFS2 and UFS1 in both byte orders, with the superblock at the given offset. */
  private static Magic ufs(int superblock) {
    return new Magic(
        "ufs",
        superblock + 1372,
        "\u0019\u0001T\u0019",
        "\u0019T\u0001\u0019",
        "T\u0019\u0001\0",
        "\0\u0001\u0019T");
  }

  /** The content type, or null. Reads a few pages, and 128 KiB more if nothing common is found. */
  public static @Nullable String name(ByteSource source) throws IOException {
    Pages pages = new Pages(source);
    Containers.Match container = Containers.find(pages);
    if (container != null) {
      return container.name();
    }
    String name = swap(pages);
    name = name != null ? name : Magic.first(FIXED, pages);
    name = name != null ? name : ext(source);
    if (name != null) {
      return name;
    }
    if (FatSignature.recognises(source)) {
      return "vfat";
    }
    return isZfs(source) ? "zfs_member" : Magic.first(RARE, pages);
  }

  /** The common file systems whose signatures a source has. Reformatting may leave an old one. */
  public static List<String> fileSystems(ByteSource source) throws IOException {
    Pages pages = new Pages(source);
    Set<String> names = new TreeSet<>();
    for (Magic each : FIXED) {
      if (each.isOn(pages)) {
        names.add(each.name());
      }
    }
    String ext = ext(source);
    if (ext != null) {
      names.add(ext);
    }
    if (!names.contains("ntfs") && !names.contains("exfat") && FatSignature.recognises(source)) {
      names.add("vfat");
    }
    return List.copyOf(names);
  }

  /** Like {@link #fileSystems}, with swap and the rare types whose magic is too long for chance. */
  public static List<String> all(ByteSource source) throws IOException {
    Pages pages = new Pages(source);
    Set<String> names = new TreeSet<>(fileSystems(source));
    for (Magic each : RARE) {
      if (each.values().getFirst().length() >= Integer.BYTES && each.isOn(pages)) {
        names.add(each.name());
      }
    }
    String swap = swap(pages);
    if (swap != null) {
      names.add(swap);
    }
    return List.copyOf(names);
  }

  /** Whether places of this type never hold a user's files. */
  public static boolean holdsNoFiles(String name) {
    return WITHOUT_FILES.contains(name);
  }

  /**
   * Whether the source has a ZFS label, which may be beside the stale superblock of a file system.
   * A rarely written pool has few uberblocks, anywhere in the ring.
   */
  public static boolean isZfs(ByteSource source) throws IOException {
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

  private static @Nullable String swap(Pages pages) throws IOException {
    for (int page : PAGE_SIZES) {
      int at = page - SWAP_MAGIC_BYTES;
      if (pages.has(at, "SWAPSPACE2", "SWAP-SPACE")) {
        return "swap";
      }
      if (pages.has(at, "S1SUSPEND", "S2SUSPEND", "ULSUSPEND", "LINHIB0001")) {
        return "swsuspend";
      }
    }
    return null;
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
}
