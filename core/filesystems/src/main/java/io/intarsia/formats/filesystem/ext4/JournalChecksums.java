package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.JournalLayout.*;

import io.intarsia.bytes.BigEndian;
import java.util.Arrays;

/** The checksums of versions 2 and 3; without them, every check passes. */
record JournalChecksums(JournalSuperblock superblock) {
  /** Checks the checksum at the end of a descriptor or revocation block. */
  boolean tailIsValid(byte[] block) {
    if (!superblock.hasBlockChecksums()) {
      return true;
    }
    int at = block.length - TAIL_SIZE;
    int sum = new Crc32c(superblock.seed()).update(block, 0, at).zeros(TAIL_SIZE).value();
    return sum == BigEndian.i32(block, at);
  }

  /** Checks a commit block, either whole or with all but its header zeroed. */
  boolean commitIsValid(byte[] block) {
    if (!superblock.hasBlockChecksums()) {
      return true;
    }
    int stored = BigEndian.i32(block, H_CHKSUM);
    byte[] plain = block.clone();
    BigEndian.put32(plain, H_CHKSUM, 0);
    if (new Crc32c(superblock.seed()).update(plain, 0, plain.length).value() == stored) {
      return true;
    }
    Arrays.fill(plain, COMMIT_HEADER_SIZE, plain.length, (byte) 0);
    return new Crc32c(superblock.seed()).update(plain, 0, plain.length).value() == stored;
  }

  /** Checks a data block against its tag; version 2 stores only the lower half. */
  boolean dataIsValid(byte[] descriptor, int tag, byte[] data, int sequence) {
    if (!superblock.hasBlockChecksums()) {
      return true;
    }
    int sum =
        new Crc32c(superblock.seed()).bigEndian32(sequence).update(data, 0, data.length).value();
    return superblock.has(INCOMPAT_CSUM_V3)
        ? sum == BigEndian.i32(descriptor, tag + T3_CHECKSUM)
        : (sum & 0xFFFF) == BigEndian.u16(descriptor, tag + T_CHECKSUM);
  }
}
