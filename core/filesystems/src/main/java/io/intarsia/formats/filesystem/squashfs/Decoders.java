package io.intarsia.formats.filesystem.squashfs;

import com.github.luben.zstd.Zstd;
import io.airlift.compress.lz4.Lz4Decompressor;
import io.airlift.compress.lzo.LzoDecompressor;
import io.intarsia.formats.MalformedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import org.tukaani.xz.ArrayCache;
import org.tukaani.xz.BasicArrayCache;
import org.tukaani.xz.LZMAInputStream;
import org.tukaani.xz.SingleXZInputStream;

/** Decompresses blocks of one kind of compression. Thread-safe. */
final class Decoders {
  private static final int MEMORY_LIMIT_KIB = 16 << 10;

  private final String where;
  private final int compression;
  private final ArrayCache arrays = new BasicArrayCache();
  private final Queue<Inflater> idle = new ConcurrentLinkedQueue<>();

  Decoders(String where, int compression) {
    this.where = where;
    this.compression = compression;
  }

  /** Allocates {@code maxBytes} and decompresses a block; {@code position} is for messages. */
  byte[] decode(byte[] block, int maxBytes, long position) throws MalformedException {
    byte[] target = new byte[maxBytes];
    try {
      int length = decode(block, target);
      return length == maxBytes ? target : Arrays.copyOf(target, length);
    } catch (IOException | RuntimeException e) {
      throw new MalformedException(
          where, "the compressed block at byte " + position + " is damaged: " + e.getMessage(), e);
    }
  }

  /**
   * Returns the output length. For damaged or oversized blocks, the libraries throw either {@link
   * IOException} or a runtime exception.
   */
  private int decode(byte[] block, byte[] target) throws IOException {
    return switch (compression) {
      case SquashfsLayout.COMPRESSION_GZIP -> zlib(block, target);
      case SquashfsLayout.COMPRESSION_LZMA, SquashfsLayout.COMPRESSION_XZ -> lzma(block, target);
      case SquashfsLayout.COMPRESSION_LZO -> // LZO1X without a header
          new LzoDecompressor().decompress(block, 0, block.length, target, 0, target.length);
      case SquashfsLayout.COMPRESSION_LZ4 -> // the block format, without a frame
          new Lz4Decompressor().decompress(block, 0, block.length, target, 0, target.length);
      case SquashfsLayout.COMPRESSION_ZSTD -> zstd(block, target);
      default -> throw new IllegalArgumentException("compression " + compression);
    };
  }

  /** Deflate with zlib's header and checksum. */
  private int zlib(byte[] block, byte[] target) throws IOException {
    Inflater inflater = Objects.requireNonNullElseGet(idle.poll(), Inflater::new);
    try {
      inflater.setInput(block);
      int length = inflater.inflate(target);
      if (!inflater.finished()) {
        throw new IOException("wrong decompressed size");
      }
      return length;
    } catch (DataFormatException e) {
      throw new IOException(e);
    } finally {
      inflater.reset();
      idle.add(inflater);
    }
  }

  /** One .xz stream, or the older .lzma format. */
  private int lzma(byte[] block, byte[] target) throws IOException {
    InputStream packed = new ByteArrayInputStream(block);
    try (InputStream in =
        compression == SquashfsLayout.COMPRESSION_XZ
            ? new SingleXZInputStream(packed, MEMORY_LIMIT_KIB, arrays)
            : new LZMAInputStream(packed, MEMORY_LIMIT_KIB, arrays)) {
      int length = in.readNBytes(target, 0, target.length);
      if (in.read() >= 0) {
        throw new IOException("decompressed data is too long");
      }
      return length;
    }
  }

  /** One zstd frame, decompressed in one call, so that no window is allocated for it. */
  private static int zstd(byte[] block, byte[] target) throws IOException {
    long size = Zstd.decompressByteArray(target, 0, target.length, block, 0, block.length);
    if (Zstd.isError(size)) {
      throw new IOException(Zstd.getErrorName(size));
    }
    return (int) size;
  }
}
