package io.intarsia.formats.filesystem.fat;

import static io.intarsia.formats.filesystem.fat.FatLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.FeatureSet;
import java.io.IOException;
import java.util.Arrays;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The validated fields of a boot sector.
 *
 * @param width bits per FAT entry: 12, 16 or 32
 * @param fats the number of FATs, 1 to 255
 * @param fatBytes the length of one FAT
 * @param activeFat the FAT in use if they are not mirrored
 * @param rootOffset the start of the fixed root directory of FAT12 and FAT16
 * @param rootBytes its length; 0 for FAT32
 * @param rootCluster the start of FAT32's root directory
 * @param dataOffset the start of cluster 2
 * @param clusters the cluster count; the highest number is one more
 * @param media the low byte of each FAT's first entry
 * @param dirty whether the volume was not unmounted cleanly
 */
record BootSector(
    int width,
    int clusterBytes,
    int fats,
    long fatBytes,
    long fatOffset,
    boolean mirrored,
    int activeFat,
    long rootOffset,
    int rootBytes,
    int rootCluster,
    long dataOffset,
    int clusters,
    int media,
    boolean dirty,
    @Nullable String serial,
    byte[] label) {

  /** Reads and validates the first sector. */
  static BootSector read(ByteSource source) throws IOException {
    String where = source.description();
    if (source.size() < BOOT_SECTOR_BYTES) {
      throw new MalformedException(where, "too short for a FAT boot sector");
    }
    return parse(where, source.read(0, BOOT_SECTOR_BYTES));
  }

  static BootSector parse(String where, byte[] b) throws IOException {
    int sector = LittleEndian.u16(b, BPB_BYTES_PER_SECTOR);
    int perCluster = b[BPB_SECTORS_PER_CLUSTER] & 0xFF;
    int reserved = LittleEndian.u16(b, BPB_RESERVED_SECTORS);
    int fats = b[BPB_NUMBER_OF_FATS] & 0xFF;
    int media = b[BPB_MEDIA] & 0xFF;
    check(where, Integer.bitCount(sector) == 1 && sector >= 512 && sector <= 4096, "sector size");
    check(where, Integer.bitCount(perCluster) == 1, "cluster size");
    check(where, reserved > 0, "reserved sectors");
    check(where, fats > 0, "number of FATs");
    check(where, media >= 0xF8 || media == 0xF0, "media");
    boolean is32 = LittleEndian.u16(b, BPB_FAT_SECTORS_16) == 0;
    long fatSectors =
        is32 ? LittleEndian.u32(b, BPB_FAT_SECTORS_32) : LittleEndian.u16(b, BPB_FAT_SECTORS_16);
    check(where, fatSectors > 0, "length of the FAT");
    int rootEntries = is32 ? 0 : LittleEndian.u16(b, BPB_ROOT_ENTRIES);
    check(where, is32 || rootEntries > 0, "number of root directory entries");
    long rootSectors = Math.ceilDiv((long) rootEntries * ENTRY_BYTES, sector);
    long rootStart = reserved + fats * fatSectors;
    long dataStart = rootStart + rootSectors;
    long total = totalSectors(b);
    check(where, total > dataStart, "number of sectors");
    long clusters = (total - dataStart) / perCluster;
    int width = width(where, is32, clusters);
    long fatCapacity = fatSectors * sector * Byte.SIZE / width - FIRST_CLUSTER;
    clusters = Math.min(Math.min(clusters, fatCapacity), width == 32 ? 0x0FFFFFF5L : MAX_FAT16);
    check(where, clusters > 0, "number of clusters");
    if (is32 && LittleEndian.u16(b, BPB_VERSION) != 0) {
      throw new UnsupportedException(where, "bad FAT version " + LittleEndian.u16(b, BPB_VERSION));
    }
    int flags = is32 ? LittleEndian.u16(b, BPB_EXT_FLAGS) : 0;
    boolean mirrored = (flags & EXT_FLAGS_NOT_MIRRORED) == 0;
    int active = mirrored ? 0 : flags & EXT_FLAGS_ACTIVE;
    check(where, active < fats, "active FAT");
    int ebr = is32 ? EBR_32 : EBR_16;
    return new BootSector(
        width,
        sector * perCluster,
        fats,
        fatSectors * sector,
        (long) reserved * sector,
        mirrored,
        active,
        rootStart * sector,
        rootEntries * ENTRY_BYTES,
        is32 ? LittleEndian.i32(b, BPB_ROOT_CLUSTER) : 0,
        dataStart * sector,
        (int) clusters,
        media,
        (b[ebr + EBR_STATE] & STATE_DIRTY) != 0,
        serial(b, ebr),
        label(b, ebr));
  }

  private static long totalSectors(byte[] b) {
    int small = LittleEndian.u16(b, BPB_TOTAL_SECTORS_16);
    return small == 0 ? LittleEndian.u32(b, BPB_TOTAL_SECTORS_32) : small;
  }

  /** As in Linux: FAT32 has a zero 16-bit FAT size; otherwise the cluster count decides. */
  private static int width(String where, boolean is32, long clusters) throws IOException {
    if (is32) {
      return 32;
    }
    check(where, clusters <= MAX_FAT16, "cluster count (too high for FAT16)");
    return clusters > MAX_FAT12 ? 16 : 12;
  }

  private static @Nullable String serial(byte[] b, int ebr) {
    int signature = b[ebr + EBR_SIGNATURE];
    long serial = LittleEndian.u32(b, ebr + EBR_SERIAL);
    if (serial == 0 || (signature != SIGNATURE_SERIAL && signature != SIGNATURE_SERIAL_AND_LABEL)) {
      return null;
    }
    return String.format(Locale.ROOT, "%04X-%04X", serial >>> 16, serial & 0xFFFF);
  }

  private static byte[] label(byte[] b, int ebr) {
    return b[ebr + EBR_SIGNATURE] == SIGNATURE_SERIAL_AND_LABEL
        ? Arrays.copyOfRange(b, ebr + EBR_LABEL, ebr + EBR_LABEL + SHORT_NAME_BYTES)
        : new byte[0];
  }

  /** Takes this sector's bytes. Without the extended signature, the state is part of the code. */
  FeatureSet features(byte[] b) {
    int ebr = width == 32 ? EBR_32 : EBR_16;
    int signature = b[ebr + EBR_SIGNATURE];
    boolean hasState = signature == SIGNATURE_SERIAL || signature == SIGNATURE_SERIAL_AND_LABEL;
    int flags = width == 32 ? LittleEndian.u16(b, BPB_EXT_FLAGS) : 0;
    return new FeatureSet()
        .add("FAT" + width)
        .addBits("state", hasState ? b[ebr + EBR_STATE] & 0xFF & ~STATE_DIRTY : 0, "-")
        .addBits("flags", flags & ~EXT_FLAGS_ACTIVE, "-");
  }

  boolean isCluster(long number) {
    return number >= FIRST_CLUSTER && number < (long) clusters + FIRST_CLUSTER;
  }

  /** The end of the last cluster. */
  long end() {
    return dataOffset + (long) clusters * clusterBytes;
  }

  private static void check(String where, boolean valid, String what) throws IOException {
    if (!valid) {
      throw new MalformedException(where, "FAT boot sector: bad " + what);
    }
  }
}
