package io.intarsia.formats.filesystem.squashfs;

import java.io.IOException;

/** Decompresses blocks of one kind of compression; for one thread at a time. */
interface BlockDecoder {

  /**
   * Decompresses {@code length} bytes into the target and returns the output length. For damaged or
   * oversized blocks, the libraries throw either {@link IOException} or a runtime exception.
   */
  int decode(byte[] source, int length, byte[] target) throws IOException;

  static BlockDecoder of(int compression) {
    return switch (compression) {
      case SquashfsLayout.COMPRESSION_GZIP -> new ZlibDecoder();
      case SquashfsLayout.COMPRESSION_LZMA, SquashfsLayout.COMPRESSION_XZ ->
          new LzmaDecoder(compression == SquashfsLayout.COMPRESSION_XZ);
      case SquashfsLayout.COMPRESSION_LZO -> new LzoDecoder();
      case SquashfsLayout.COMPRESSION_LZ4 -> new Lz4Decoder();
      case SquashfsLayout.COMPRESSION_ZSTD -> new ZstdDecoder();
      default -> throw new IllegalArgumentException("compression " + compression);
    };
  }
}
