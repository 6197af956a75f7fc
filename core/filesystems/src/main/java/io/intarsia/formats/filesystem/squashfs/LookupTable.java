package io.intarsia.formats.filesystem.squashfs;

import static io.intarsia.formats.filesystem.squashfs.SquashfsLayout.*;

import io.intarsia.bytes.LittleEndian;
import java.io.IOException;
import java.util.Arrays;

/**
 * Entries of one size in metadata blocks, whose positions are stored in a list.
 *
 * <p>The block list starts at {@code positions}; {@code entryBytes} must be a power of two.
 */
record LookupTable(String name, MetadataBlocks blocks, long positions, long count, int entryBytes) {
  byte[] entry(long index) throws IOException {
    if (index < 0 || index >= count) {
      throw blocks.malformed("bad entry " + index + " of " + count + " in the table of " + name);
    }
    int perBlock = METADATA_BYTES / entryBytes;
    long pointerAt = positions + index / perBlock * Long.BYTES;
    long position = LittleEndian.i64(blocks.plain(pointerAt, Long.BYTES), 0);
    byte[] block = blocks.at(position);
    int offset = (int) (index % perBlock) * entryBytes;
    if (offset + entryBytes > MetadataBlocks.length(block)) {
      throw blocks.malformed("the table of " + name + " is truncated");
    }
    return Arrays.copyOfRange(block, offset, offset + entryBytes);
  }
}
