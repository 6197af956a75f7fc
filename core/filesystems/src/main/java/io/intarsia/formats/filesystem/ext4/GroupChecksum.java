package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;

/** The checksums of group descriptors (bg_checksum) and of block bitmaps. */
record GroupChecksum(Superblock superblock) {
  private static final int CRC16_POLYNOMIAL = 0xA001;
  private static final int AFTER = BG_CHECKSUM + Short.BYTES;

  /** Whether a descriptor has the right checksum, or none. */
  boolean isValid(int group, byte[] raw, GroupDescriptor descriptor) {
    return !superblock.hasGroupChecksums() || ofDescriptor(group, raw) == descriptor.checksum();
  }

  /** CRC-16 with gdt_csum, half a CRC-32C with metadata_csum. */
  private int ofDescriptor(int group, byte[] descriptor) {
    if (superblock.hasMetadataChecksums()) {
      return 0xFFFF
          & new Crc32c(superblock.checksumSeed())
              .littleEndian32(group)
              .update(descriptor, 0, BG_CHECKSUM)
              .zeros(Short.BYTES)
              .update(descriptor, AFTER, descriptor.length - AFTER)
              .value();
    }
    byte[] number = {
      (byte) group, (byte) (group >>> 8), (byte) (group >>> 16), (byte) (group >>> 24)
    };
    int crc = crc16(0xFFFF, superblock.uuid(), 0, UUID_LENGTH);
    crc = crc16(crc, number, 0, number.length);
    crc = crc16(crc, descriptor, 0, BG_CHECKSUM);
    return crc16(crc, descriptor, AFTER, descriptor.length);
  }

  /** Checks as much of a block bitmap's checksum as the descriptor stores. */
  boolean bitmapIsValid(byte[] bitmap, GroupDescriptor group) {
    int length = superblock.clustersPerGroup() / Byte.SIZE;
    int sum = new Crc32c(superblock.checksumSeed()).update(bitmap, 0, length).value();
    int stored = group.bitmapChecksum();
    return superblock.descriptorSize() >= DESC_SIZE_64 ? sum == stored : (sum & 0xFFFF) == stored;
  }

  private static int crc16(int seed, byte[] bytes, int from, int to) {
    int crc = seed;
    for (int i = from; i < to; i++) {
      crc ^= bytes[i] & 0xFF;
      for (int bit = 0; bit < Byte.SIZE; bit++) {
        crc = (crc & 1) != 0 ? (crc >>> 1) ^ CRC16_POLYNOMIAL : crc >>> 1;
      }
    }
    return crc;
  }
}
