package io.intarsia.formats.filesystem.iso9660;

import io.intarsia.bytes.AbstractSource;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.MalformedException;
import java.io.IOException;
import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.jspecify.annotations.Nullable;

/** The bytes of a compressed file, block by block. Caches the last block read. */
final class ZisofsSource extends AbstractSource {
  private static final byte[] MAGIC = {
    0x37, (byte) 0xE4, 0x53, (byte) 0x96, (byte) 0xC9, (byte) 0xDB, (byte) 0xD6, 0x07
  };

  private final ByteSource stored;
  private final Zisofs form;
  private volatile @Nullable Block last;

  private record Block(long number, byte[] bytes) {}

  private ZisofsSource(ByteSource stored, Zisofs form) {
    super(stored.description(), form.size());
    this.stored = stored;
    this.form = form;
  }

  /** Opens the compressed bytes and checks their header. */
  static ZisofsSource open(ByteSource stored, Zisofs form) throws IOException {
    ZisofsSource source = new ZisofsSource(stored, form);
    long blocks = Math.ceilDiv(form.size(), form.blockBytes());
    long table = (blocks + 1) * Integer.BYTES;
    if (form.size() > 0 && form.headerBytes() + table > stored.size()) {
      throw source.malformed("block table is truncated");
    }
    if (form.size() > 0 && !Arrays.equals(stored.read(0, MAGIC.length), MAGIC)) {
      throw source.malformed("magic");
    }
    return source;
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    Ranges.check(this, offset, length);
    int done = 0;
    while (done < length) {
      long at = offset + done;
      int inBlock = (int) (at & (form.blockBytes() - 1));
      byte[] block = block(at >> form.blockShift());
      int count = Math.min(length - done, block.length - inBlock);
      System.arraycopy(block, inBlock, target, targetOffset + done, count);
      done += count;
    }
  }

  private byte[] block(long number) throws IOException {
    Block known = last;
    if (known != null && known.number == number) {
      return known.bytes;
    }
    byte[] pointers = stored.read(form.headerBytes() + number * Integer.BYTES, 2 * Integer.BYTES);
    long from = LittleEndian.u32(pointers, 0);
    long to = LittleEndian.u32(pointers, Integer.BYTES);
    // Deflate expands incompressible data only slightly.
    if (to < from || to > stored.size() || to - from > 2L * form.blockBytes()) {
      throw malformed("invalid offset of block " + number);
    }
    long start = number << form.blockShift();
    byte[] bytes = new byte[(int) Math.min(form.blockBytes(), form.size() - start)];
    if (to > from) {
      inflate(stored.read(from, (int) (to - from)), bytes, number);
    }
    last = new Block(number, bytes);
    return bytes;
  }

  private void inflate(byte[] compressed, byte[] bytes, long number) throws IOException {
    try (Inflater inflater = new Inflater()) {
      inflater.setInput(compressed);
      if (inflater.inflate(bytes) < bytes.length) {
        throw malformed("block " + number + " is too short");
      }
    } catch (DataFormatException e) {
      throw new MalformedException(
          description, "zisofs: block " + number + " cannot be decompressed", e);
    }
  }

  private MalformedException malformed(String what) {
    return new MalformedException(stored.description(), "zisofs: " + what);
  }
}
