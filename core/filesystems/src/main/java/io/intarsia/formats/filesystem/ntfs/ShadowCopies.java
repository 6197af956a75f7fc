package io.intarsia.formats.filesystem.ntfs;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.Ranges;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Detects snapshots of the Volume Shadow Copy Service. Windows saves a block only when it is
 * overwritten, so a snapshot's deleted files lie in free clusters. The structures follow
 * libvshadow's "Volume Shadow Snapshot (VSS) format".
 */
final class ShadowCopies {
  /** The GUID 3808876b-c176-4e48-b7ae-04046e6cc752, which begins every block. */
  private static final byte[] MAGIC = HexFormat.of().parseHex("6b87083876c1484eb7ae04046e6cc752");

  private static final int GUID_BYTES = 16;
  private static final int VERSION = 16;
  private static final int TYPE = 20;
  private static final int TYPE_HEADER = 1;
  private static final int TYPE_CATALOG = 2;

  private static final int HEADER_OFFSET = 0x1E00;
  private static final int HEADER_BYTES = 512;
  private static final int HEADER_CATALOG = 48;
  private static final int HEADER_VOLUME = 64;
  private static final int HEADER_STORAGE_VOLUME = 80;

  private static final int CATALOG_BLOCK_BYTES = 16 << 10;
  private static final int CATALOG_NEXT = 40;
  private static final int MAX_CATALOG_BLOCKS = 64;
  private static final int ENTRY_BYTES = 128;
  private static final int ENTRY_UNUSED = 1;

  private ShadowCopies() {}

  /** False only if there is no VSS header, or the volume is its own storage and lists none. */
  static boolean mayExist(ByteSource volume) throws IOException {
    byte[] header = volume.read(HEADER_OFFSET, HEADER_BYTES);
    if (!Arrays.equals(guid(header, 0), MAGIC)) {
      return false;
    }
    byte[] storage = guid(header, HEADER_STORAGE_VOLUME);
    boolean isLocal =
        Arrays.equals(storage, guid(header, HEADER_VOLUME))
            || Arrays.equals(storage, new byte[GUID_BYTES]);
    return !isKnown(header, TYPE_HEADER)
        || !isLocal
        || !isEmpty(volume, LittleEndian.i64(header, HEADER_CATALOG));
  }

  private static boolean isEmpty(ByteSource volume, long catalog) throws IOException {
    long next = catalog;
    for (int count = 0; next != 0; count++) {
      if (count == MAX_CATALOG_BLOCKS || !Ranges.fits(next, CATALOG_BLOCK_BYTES, volume.size())) {
        return false;
      }
      byte[] block = volume.read(next, CATALOG_BLOCK_BYTES);
      if (!isKnown(block, TYPE_CATALOG)) {
        return false;
      }
      for (int at = ENTRY_BYTES; at < block.length; at += ENTRY_BYTES) {
        long type = LittleEndian.i64(block, at);
        if (type != 0 && type != ENTRY_UNUSED) {
          return false;
        }
      }
      next = LittleEndian.i64(block, CATALOG_NEXT);
    }
    return true;
  }

  private static boolean isKnown(byte[] block, int type) {
    int version = LittleEndian.i32(block, VERSION);
    return Arrays.equals(guid(block, 0), MAGIC)
        && (version == 1 || version == 2)
        && LittleEndian.i32(block, TYPE) == type;
  }

  private static byte[] guid(byte[] block, int at) {
    return Arrays.copyOfRange(block, at, at + GUID_BYTES);
  }
}
