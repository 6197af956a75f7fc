package io.intarsia.formats.filesystem.ntfs;

import io.intarsia.bytes.AbstractSource;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.PageCache;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;

/**
 * A file compressed by the Windows Overlay Filter (CompactOS). A separate stream holds a table of
 * chunk offsets, which omits the first, followed by the chunks.
 */
final class WofContent extends AbstractSource {
  private static final int CACHED_CHUNKS = 32;
  private static final int PROVIDER = 4;
  private static final int ALGORITHM = 12;
  private static final int DATA_SIZE = 16;
  private static final int FILE_PROVIDER = 2;
  private static final int LZX = 1;

  private final ByteSource compressed;
  private final int chunkSize;
  private final boolean lzx;
  private final int entrySize;
  private final long tableSize;
  private final PageCache chunks = new PageCache(CACHED_CHUNKS);

  private WofContent(ByteSource compressed, long size, int chunkSize, boolean lzx) {
    super(compressed.description(), size);
    this.compressed = compressed;
    this.chunkSize = chunkSize;
    this.lzx = lzx;
    this.entrySize = size > 0xFFFF_FFFFL ? Long.BYTES : Integer.BYTES;
    this.tableSize = (Math.ceilDiv(size, chunkSize) - 1) * entrySize;
  }

  /** Takes the stream of chunks and the file's size, which must be positive. */
  static WofContent open(ReparsePoint point, ByteSource compressed, long size) throws IOException {
    byte[] data = point.data();
    boolean known = data.length >= DATA_SIZE && LittleEndian.i32(data, PROVIDER) == FILE_PROVIDER;
    int algorithm = known ? LittleEndian.i32(data, ALGORITHM) : -1;
    int chunkSize =
        switch (algorithm) {
          case 0 -> 4 << 10;
          case LZX -> 32 << 10;
          case 2 -> 8 << 10;
          case 3 -> 16 << 10;
          default -> throw new UnsupportedException(compressed.description(), "WOF: " + algorithm);
        };
    WofContent content = new WofContent(compressed, size, chunkSize, algorithm == LZX);
    if (content.tableSize > compressed.size()) {
      throw new MalformedException(compressed.description(), "chunk table is truncated");
    }
    return content;
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    Ranges.check(this, offset, length);
    int done = 0;
    while (done < length) {
      long number = (offset + done) / chunkSize;
      int inChunk = (int) ((offset + done) % chunkSize);
      byte[] chunk = chunks.get(number, () -> decompress(number));
      int n = Math.min(length - done, chunk.length - inChunk);
      System.arraycopy(chunk, inChunk, target, targetOffset + done, n);
      done += n;
    }
  }

  private byte[] decompress(long number) throws IOException {
    int plain = (int) Math.min(chunkSize, size - number * chunkSize);
    long from = number == 0 ? 0 : chunkOffset(number - 1);
    boolean last = number == Math.ceilDiv(size, chunkSize) - 1;
    long to = last ? compressed.size() - tableSize : chunkOffset(number);
    if (from < 0 || to <= from || to - from > plain || to > compressed.size() - tableSize) {
      throw new MalformedException(description(), "invalid offset of chunk " + number);
    }
    byte[] bytes = compressed.read(tableSize + from, (int) (to - from));
    if (bytes.length == plain) {
      return bytes;
    }
    byte[] target = new byte[plain];
    boolean isValid =
        lzx
            ? Lzx.decompress(bytes, bytes.length, target)
            : XpressHuffman.decompress(bytes, bytes.length, target);
    if (!isValid) {
      throw new MalformedException(description(), "chunk " + number + " is damaged");
    }
    return target;
  }

  private long chunkOffset(long entry) throws IOException {
    byte[] bytes = compressed.read(entry * entrySize, entrySize);
    return entrySize == Long.BYTES ? LittleEndian.i64(bytes, 0) : LittleEndian.u32(bytes, 0);
  }
}
