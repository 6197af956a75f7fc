package io.intarsia.formats.filesystem.ext4;

import static io.intarsia.formats.filesystem.ext4.Ext4Layout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.formats.filesystem.Extent;
import io.intarsia.formats.filesystem.ExtentSource;
import java.io.IOException;
import java.util.Arrays;

/**
 * Data kept in i_block and, past its 60 bytes, in the attribute system.data. A file may be longer
 * than that; the rest of it reads as zeros, as {@code ext4_read_inline_folio} and {@code
 * ext4_readpage_inline} of Linux ({@code fs/ext4/inline.c}) read it.
 */
final class InlineData {
  private InlineData() {}

  /** The inline data, truncated to the inode's size. It never exceeds the size of an attribute. */
  static byte[] stored(Volume volume, RawInode inode) throws IOException {
    FileSize.require(volume, inode);
    byte[] rest = continuation(volume, inode);
    byte[] stored = Arrays.copyOfRange(inode.bytes(), I_BLOCK, I_BLOCK + I_BLOCK_LENGTH);
    stored = Arrays.copyOf(stored, I_BLOCK_LENGTH + rest.length);
    System.arraycopy(rest, 0, stored, I_BLOCK_LENGTH, rest.length);
    return inode.size() < stored.length ? Arrays.copyOf(stored, (int) inode.size()) : stored;
  }

  /** All bytes of a file. */
  static ByteSource open(Volume volume, RawInode inode) throws IOException {
    byte[] stored = stored(volume, inode);
    String name = volume.source().description() + " > inode " + inode.number();
    return ExtentSource.of(
        new MemorySource(name, stored),
        name,
        inode.size(),
        pieces -> pieces.extent(new Extent(0, stored.length, Extent.Kind.PLAIN, 0)));
  }

  /** The value of system.data. Linux ignores i_block if it is absent or the extents flag is set. */
  static byte[] continuation(Volume volume, RawInode inode) throws IOException {
    byte[] value = new XattrReader(volume, inode).inlineData();
    if (value == null || inode.has(FLAG_EXTENTS)) {
      throw volume.malformed("inode " + inode.number() + ": invalid inline data");
    }
    return value;
  }
}
