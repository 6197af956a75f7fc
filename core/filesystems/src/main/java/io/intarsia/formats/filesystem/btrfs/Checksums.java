package io.intarsia.formats.filesystem.btrfs;

import static io.intarsia.formats.filesystem.btrfs.BtrfsLayout.CSUM_SIZE;

import com.dynatrace.hash4j.hashing.Hashing;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.security.MessageDigests;
import io.intarsia.formats.UnsupportedException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.zip.CRC32C;

/** The checksum types. A checksum takes a structure's first 32 bytes and covers the rest. */
enum Checksums {
  CRC32C {
    @Override
    boolean matches(byte[] b) {
      CRC32C crc = new CRC32C();
      crc.update(b, CSUM_SIZE, b.length - CSUM_SIZE);
      return crc.getValue() == LittleEndian.u32(b, 0);
    }
  },
  XXHASH64 {
    @Override
    boolean matches(byte[] b) {
      return Hashing.xxh64().hashBytesToLong(b, CSUM_SIZE, b.length - CSUM_SIZE)
          == LittleEndian.i64(b, 0);
    }
  },
  SHA256 {
    @Override
    boolean matches(byte[] b) {
      MessageDigest digest = MessageDigests.sha256();
      digest.update(b, CSUM_SIZE, b.length - CSUM_SIZE);
      return Arrays.equals(digest.digest(), 0, CSUM_SIZE, b, 0, CSUM_SIZE);
    }
  },
  /** Not implemented, so it is never verified. */
  BLAKE2B {
    @Override
    boolean matches(byte[] b) {
      return true;
    }

    @Override
    boolean verified() {
      return false;
    }
  };

  /** Whether a structure matches its checksum. */
  abstract boolean matches(byte[] structure);

  /** Whether {@link #matches} means anything. */
  boolean verified() {
    return true;
  }

  static Checksums of(String where, int type) throws UnsupportedException {
    return switch (type) {
      case 0 -> CRC32C;
      case 1 -> XXHASH64;
      case 2 -> SHA256;
      case 3 -> BLAKE2B;
      default -> throw new UnsupportedException(where, "unsupported btrfs checksum type " + type);
    };
  }
}
