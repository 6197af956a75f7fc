package io.intarsia.formats.image.compressed;

import io.intarsia.bytes.BulkInputStream;
import io.intarsia.bytes.LittleEndian;
import java.io.IOException;
import java.io.InputStream;
import org.tukaani.xz.LZMAInputStream;

/**
 * A {@code .lzma} file: u8 properties, u32 size of the dictionary, u64 size of the plain bytes or
 * -1, and one stream.
 */
final class LzmaAlone extends BulkInputStream {
  private static final long MAX_PLAIN_BYTES = 1L << 50;

  private final InputStream in;
  private final LZMAInputStream plain;

  LzmaAlone(InputStream in, int limitKib) throws IOException {
    this.in = in;
    this.plain = new LZMAInputStream(in, limitKib);
  }

  /** Whether sizes are possible: dictionaries have 2^n or 2^n + 2^(n - 1) bytes. */
  static boolean begins(byte[] head) {
    long dictionary = LittleEndian.u32(head, 1);
    long size = LittleEndian.i64(head, 5);
    long rest = dictionary - Long.highestOneBit(dictionary);
    return dictionary >= 1 << 12
        && (rest == 0 || rest == Long.highestOneBit(dictionary) / 2)
        && size >= -1
        && size <= MAX_PLAIN_BYTES;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    int n = plain.read(target, offset, length);
    if (n < 0 && in.read() >= 0) {
      throw new IOException("trailing data");
    }
    return n;
  }

  @Override
  public void close() throws IOException {
    plain.close();
  }
}
