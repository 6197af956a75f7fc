package io.intarsia.formats.filesystem.signature;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.filesystem.fat.FatSignature;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes devices that belong to a RAID array, a volume manager, a cache or an encryption layer.
 * Such a device may show the start of a file system of which it holds only a part, so this check
 * must precede the search for one.
 */
public final class Containers {
  public static final String LVM = "LVM2_member";
  public static final String MD = "linux_raid_member";
  public static final String STORAGE_SPACES = "storage_spaces_member";

  private static final int SECTOR = 512;
  private static final int PAGE = 4096;

  private static final List<Magic> LEADING =
      List.of(
          new Magic("crypto_LUKS", 0, "LUKS\u00BA\u00BE"),
          new Magic("BitLocker", 3, "-FVE-FS-"),
          new Magic("DM_snapshot_cow", 0, "SnAp"),
          new Magic("DM_verity_hash", 0, "verity\0\0"),
          new Magic("DM_integrity", 0, "integrt\0"),
          new Magic("ceph_bluestore", 0, "bluestore block device"),
          new Magic("vdo", 0, "dmvdo001"),
          new Magic(STORAGE_SPACES, 0, "SPACEDB "),
          new Magic("oracleasm", 32, "ORCLDISK"),
          new Magic("stratis", 516, "!Stra0tis\u0086\u00FF\u0002^Arh"),
          new Magic("stratis", 4612, "!Stra0tis\u0086\u00FF\u0002^Arh"),
          new Magic(
              "bcache", 4120, "\u00C6\u0085s\u00F6N\u001AE\u00CA\u0082e\u00F5\u007FH\u00BAm\u0081"),
          new Magic("hpt37x_raid_member", 4640, "\u00F0\u0016xZ", "\u00FD\u0016xZ"));

  private static final String INTEL = "Intel Raid ISM Cfg Sig. ";
  private static final String DDF = "\u00DE\u0011\u00DE\u0011";
  private static final String PROMISE = "Promise Technology, Inc.";

  private static final List<Magic> TRAILING =
      List.of(
          new Magic("isw_raid_member", -2 * SECTOR, INTEL),
          new Magic("isw_raid_member", -2 * PAGE, INTEL),
          new Magic("ddf_raid_member", -SECTOR, DDF),
          new Magic("ddf_raid_member", -257 * SECTOR, DDF),
          new Magic("lsi_mega_raid_member", -SECTOR, "$XIDE$"),
          new Magic("nvidia_raid_member", -2 * SECTOR, "NVIDIA  "),
          new Magic("adaptec_raid_member", -SECTOR, "7\u00FCM\u001E"),
          new Magic("hpt45x_raid_member", -11 * SECTOR, "\u00F3\u0016xZ", "\u00FD\u0016xZ"),
          new Magic("promise_fasttrack_raid_member", -16 * SECTOR, PROMISE),
          new Magic("promise_fasttrack_raid_member", -63 * SECTOR, PROMISE),
          new Magic("promise_fasttrack_raid_member", -255 * SECTOR, PROMISE),
          new Magic("promise_fasttrack_raid_member", -256 * SECTOR, PROMISE),
          new Magic(
              "geom_member", -SECTOR, "GEOM::STRIPE", "GEOM::CONCAT", "GEOM::RAID3", "GEOM::ELI"));

  /** A container's type, and the offset of the metadata that shows it. */
  public record Match(String name, long offset) {}

  private Containers() {}

  /** The outermost container, or null. Reads about seven pages at both ends of the source. */
  public static @Nullable Match find(ByteSource source) throws IOException {
    return find(new Pages(source));
  }

  static @Nullable Match find(Pages pages) throws IOException {
    long md = MdSignature.locate(pages);
    long label = lvmLabel(pages);
    if (label >= 0 && md != PAGE && lvmDeviceBytes(pages, label) == (pages.size() & -SECTOR)) {
      return new Match(LVM, label); // any metadata at the end belongs to a logical volume
    }
    Match trailing = trailing(pages);
    if (md >= 0) {
      return trailing != null && !MdSignature.encloses(pages, md, trailing.offset)
          ? trailing
          : new Match(MD, md);
    }
    if (trailing != null) {
      return trailing;
    }
    if (label >= 0) {
      return new Match(LVM, label);
    }
    return FatSignature.isBitLockerToGo(pages.source())
        ? new Match("BitLocker", 0)
        : first(LEADING, pages);
  }

  private static @Nullable Match first(List<Magic> candidates, Pages pages) throws IOException {
    for (Magic each : candidates) {
      if (each.isOn(pages)) {
        return new Match(each.name(), each.position(pages));
      }
    }
    return null;
  }

  private static @Nullable Match trailing(Pages pages) throws IOException {
    Match found = first(TRAILING, pages);
    if (found != null) {
      return found;
    }
    // DRBD aligns its superblock, but blkid does not expect that.
    for (long drbd : List.of((pages.size() & -PAGE) - PAGE, pages.size() - PAGE)) {
      if (pages.has(drbd + 60, "\u0083t\u0002k", "\u0083t\u0002l", "\u0083t\u0002m")) {
        return new Match("drbd", drbd);
      }
    }
    long last = (pages.size() & -SECTOR) - SECTOR;
    String name = byChecksum(pages.read(last, SECTOR));
    return name == null ? null : new Match(name, last);
  }

  /** The firmware RAID formats whose magic number is too short to be trusted alone. */
  private static @Nullable String byChecksum(byte[] sector) {
    int magic = LittleEndian.u16(sector, 0);
    if (magic == 0x4D4A && sumOfWords(sector, 128) <= 1) {
      return "jmicron_raid_member";
    }
    if (LittleEndian.u32(sector, 0x60) == 0x2F000000 && sumOfWords(sector, 0x140) == 0) {
      return "silicon_medley_raid_member";
    }
    int sum = 0;
    for (int i = 0; i < 50; i++) {
      sum += sector[i];
    }
    return magic == 0xAA55 && (sector[2] & 0xFF) <= 2 && (byte) sum == sector[50]
        ? "via_raid_member"
        : null;
  }

  private static int sumOfWords(byte[] bytes, int length) {
    int sum = 0;
    for (int at = 0; at < length; at += 2) {
      sum += LittleEndian.u16(bytes, at);
    }
    return sum & 0xFFFF;
  }

  /** The offset of the label in the first four sectors, or -1. */
  private static long lvmLabel(Pages pages) throws IOException {
    for (long at = 0; at < 4 * SECTOR; at += SECTOR) {
      if (pages.has(at, "LABELONE") && pages.has(at + 24, "LVM2 001")) {
        return at;
      }
    }
    return -1;
  }

  private static long lvmDeviceBytes(Pages pages, long label) throws IOException {
    long header = label + LittleEndian.u32(pages.read(label + 20, 4), 0) % SECTOR;
    return LittleEndian.i64(pages.read(header + 32, 8), 0);
  }
}
