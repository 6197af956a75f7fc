package io.intarsia.formats.filesystem.squashfs;

import static io.intarsia.formats.filesystem.squashfs.SquashfsLayout.*;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.PageCache;
import io.intarsia.formats.MalformedException;
import java.io.IOException;
import java.util.Arrays;

/**
 * Reads and caches metadata blocks by disk offset. Each array holds the decompressed bytes,
 * followed by the block's on-disk length in two bytes.
 */
final class MetadataBlocks {
  private static final int CACHED_BLOCKS = 2048;

  private final ByteSource source;
  private final long end;
  private final Decoders decoders;
  private final PageCache cache = new PageCache(CACHED_BLOCKS);

  /** The source should cache small reads; the file system ends at {@code end}. */
  MetadataBlocks(ByteSource source, long end, Decoders decoders) {
    this.source = source;
    this.end = end;
    this.decoders = decoders;
  }

  byte[] at(long position) throws IOException {
    return cache.get(position, () -> read(position));
  }

  /** A block's decompressed length. */
  static int length(byte[] block) {
    return block.length - Short.BYTES;
  }

  /** A block's on-disk length. */
  static int stored(byte[] block) {
    return LittleEndian.u16(block, length(block));
  }

  private byte[] read(long position) throws IOException {
    int header = LittleEndian.u16(plain(position, METADATA_HEADER_BYTES), 0);
    int length = header & (METADATA_UNCOMPRESSED - 1);
    if (length == 0 || length > METADATA_BYTES) {
      throw malformed("the metadata block at byte " + position + " has a bad length");
    }
    byte[] stored = plain(position + METADATA_HEADER_BYTES, length);
    boolean uncompressed = (header & METADATA_UNCOMPRESSED) != 0;
    byte[] bytes = uncompressed ? stored : decoders.decode(stored, METADATA_BYTES, position);
    byte[] block = Arrays.copyOf(bytes, bytes.length + Short.BYTES);
    LittleEndian.put16(block, bytes.length, METADATA_HEADER_BYTES + length);
    return block;
  }

  /** Reads raw bytes from the disk. */
  byte[] plain(long position, int length) throws IOException {
    if (position < SUPERBLOCK_BYTES || position > end - length) {
      throw malformed("metadata at byte " + position + " outside the file system");
    }
    return source.read(position, length);
  }

  MalformedException malformed(String what) {
    return new MalformedException(source.description(), what);
  }
}
