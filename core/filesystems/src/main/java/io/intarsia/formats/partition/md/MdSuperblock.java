package io.intarsia.formats.partition.md;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.filesystem.signature.Containers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * What a member of a RAID 1 array knows about the array and itself.
 *
 * @param uuid as {@code mdadm} prints it
 * @param name without the host name; safe for use in paths
 * @param dataOffset where the array's data begins on this member, in bytes
 * @param length of the array in bytes
 * @param events the superblock's update count
 * @param device this member's index in {@code roles}
 * @param roles the position of each device in the array; negative for spare and failed ones
 * @param isComplete false while it is being rebuilt, or if it has bad blocks
 */
record MdSuperblock(
    String uuid,
    String name,
    long dataOffset,
    long length,
    long events,
    int device,
    List<Integer> roles,
    boolean isComplete) {
  private static final long MAGIC = 0xA92B4EFCL;
  private static final int BYTES = 4096;
  private static final int SECTOR = 512;
  private static final long MAX_SECTORS = Long.MAX_VALUE / SECTOR;

  private static final int FEATURE_RECOVERING = 2;
  private static final int FEATURE_BAD_BLOCKS = 8;

  /** The two above; bitmap, replacement, recovery by bitmap, and cluster. */
  private static final int FEATURES_KNOWN =
      FEATURE_RECOVERING | FEATURE_BAD_BLOCKS | 1 | 16 | 128 | 256;

  private static final int ROLES = 256;
  private static final int MAX_ROLE = 0xFF00;

  private static final int OLD_DISKS = 512;
  private static final int OLD_DISK_BYTES = 128;
  private static final int OLD_MAX_DISKS = 27;
  private static final int OLD_THIS_DISK = 3968;
  private static final int OLD_FAULTY = 1;
  private static final int OLD_IN_SYNC = 4;

  static MdSuperblock read(ByteSource source) throws IOException {
    Containers.Match found = Containers.find(source);
    if (found == null || found.offset() > source.size() - BYTES) {
      throw corrupt();
    }
    byte[] block = source.read(found.offset(), BYTES);
    long major = LittleEndian.u32(block, 4);
    if (LittleEndian.u32(block, 0) != MAGIC || major > 1) {
      throw new UnsupportedException(
          "md", "this version of the md RAID superblock is not supported");
    }
    return major == 1 ? version1(block) : version0(block);
  }

  /** The position that this superblock gives a device; negative if it has none. */
  int roleOf(int number) {
    return number >= 0 && number < roles.size() ? roles.get(number) : -1;
  }

  private static MdSuperblock version1(byte[] block) throws IOException {
    long devices = LittleEndian.u32(block, 220);
    long offset = LittleEndian.i64(block, 128);
    long size = LittleEndian.i64(block, 80);
    if (devices > (BYTES - ROLES) / 2
        || !hasChecksum(block, ROLES + 2 * (int) devices, 216)
        || offset < 0
        || offset > MAX_SECTORS
        || size < 0
        || size > MAX_SECTORS) {
      throw corrupt();
    }
    int features = LittleEndian.i32(block, 8);
    requireMirror(LittleEndian.i32(block, 72), (features & ~FEATURES_KNOWN) == 0);
    List<Integer> roles = new ArrayList<>();
    for (int i = 0; i < devices; i++) {
      int role = LittleEndian.u16(block, ROLES + 2 * i);
      roles.add(role < MAX_ROLE ? role : -1);
    }
    String uuid = uuid(block, true, 16, 20, 24, 28);
    String name =
        new String(block, 32, 32, StandardCharsets.ISO_8859_1).replaceFirst("(?s)\0.*", "");
    name = name.substring(name.indexOf(':') + 1);
    return new MdSuperblock(
        uuid,
        name.matches("\\w[\\w+.-]*") ? name : uuid.substring(0, 8),
        offset * SECTOR,
        size * SECTOR,
        LittleEndian.i64(block, 200) & Long.MAX_VALUE,
        LittleEndian.i32(block, 160),
        roles,
        (features & (FEATURE_RECOVERING | FEATURE_BAD_BLOCKS)) == 0);
  }

  private static MdSuperblock version0(byte[] block) throws IOException {
    if (!hasChecksum(block, BYTES, 152)) {
      throw corrupt();
    }
    requireMirror(LittleEndian.i32(block, 28), LittleEndian.u32(block, 8) == 90);
    List<Integer> roles = new ArrayList<>();
    for (int i = 0; i < OLD_MAX_DISKS; i++) {
      int disk = OLD_DISKS + i * OLD_DISK_BYTES;
      int state = LittleEndian.i32(block, disk + 16) & (OLD_FAULTY | OLD_IN_SYNC);
      roles.add(state == OLD_IN_SYNC ? LittleEndian.i32(block, disk + 12) : -1);
    }
    return new MdSuperblock(
        uuid(block, false, 20, 52, 56, 60),
        Long.toString(LittleEndian.u32(block, 44)),
        0,
        LittleEndian.u32(block, 32) * 1024,
        LittleEndian.i64(block, 156) & Long.MAX_VALUE,
        LittleEndian.i32(block, OLD_THIS_DISK),
        roles,
        true);
  }

  private static void requireMirror(int level, boolean hasKnownFeatures)
      throws UnsupportedException {
    if (level != 1) {
      String array = level < 0 ? "linear or multipath md RAID" : "md RAID " + level;
      throw new UnsupportedException("md", array + " is not supported");
    }
    if (!hasKnownFeatures) {
      throw new UnsupportedException(
          "md", "the md RAID array is being reshaped or has unknown features");
    }
  }

  /** The sum of all words, with the carries added back in. */
  private static boolean hasChecksum(byte[] block, int length, int field) {
    long sum = length % 4 == 0 ? 0 : LittleEndian.u16(block, length - 2);
    for (int at = 0; at + 4 <= length; at += 4) {
      sum += at == field ? 0 : LittleEndian.u32(block, at);
    }
    return (int) (sum + (sum >>> 32)) == LittleEndian.i32(block, field);
  }

  private static String uuid(byte[] block, boolean isBigEndian, int... offsets) {
    List<String> words = new ArrayList<>();
    for (int offset : offsets) {
      int word = LittleEndian.i32(block, offset);
      words.add("%08x".formatted(isBigEndian ? Integer.reverseBytes(word) : word));
    }
    return String.join(":", words);
  }

  private static MalformedException corrupt() {
    return new MalformedException("md", "the md RAID superblock is corrupt");
  }
}
