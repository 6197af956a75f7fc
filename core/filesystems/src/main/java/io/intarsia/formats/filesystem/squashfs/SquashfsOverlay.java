package io.intarsia.formats.filesystem.squashfs;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.filesystem.signature.Signatures;
import java.io.IOException;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * The writable file system that OpenWrt creates behind its squashfs, in the same partition.
 *
 * @param offset from the start of the partition
 * @param signature its type, as {@code blkid} names it
 */
public record SquashfsOverlay(long offset, String signature) {
  /** The type of the volume that an overlay is listed as. */
  public static final String TYPE = "overlay";

  private static final int BYTES_USED = 40;
  private static final int ALIGNMENT = 64 << 10;
  private static final int MAX_ERASE_BLOCK = 256 << 10;

  /** The name of the overlay in a partition. */
  public static String name(String partition) {
    return partition + "-" + TYPE;
  }

  /** The overlay in a partition that begins with a squashfs; null until it has been formatted. */
  public static @Nullable SquashfsOverlay find(ByteSource partition) throws IOException {
    long used = LittleEndian.i64(partition.read(BYTES_USED, Long.BYTES), 0);
    if (used <= 0 || used >= partition.size()) {
      return null;
    }
    // JFFS2 begins at an erase block, whose size the disk does not record.
    for (int block = ALIGNMENT; block <= MAX_ERASE_BLOCK; block *= 2) {
      long offset = Math.ceilDiv(used, block) * block;
      if (partition.size() - offset < ALIGNMENT) {
        return null;
      }
      ByteSource rest = partition.slice(TYPE, offset, partition.size() - offset);
      String signature = block == ALIGNMENT ? Signatures.name(rest) : null;
      if (signature != null && signature.matches("ext[234]|f2fs")) {
        return new SquashfsOverlay(offset, signature);
      }
      if (isJffs2(rest.read(0, 4))) {
        return new SquashfsOverlay(offset, "jffs2");
      }
    }
    return null;
  }

  /** A node's magic number and one of the few node types, in either byte order. */
  private static boolean isJffs2(byte[] node) {
    return HexFormat.of().formatHex(node).matches("85190[1-9](20|e0)|1985(20|e0)0[1-9]");
  }
}
