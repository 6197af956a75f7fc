package io.intarsia.formats.filesystem.btrfs;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;

/** Decompressors, which fill the target from its start and return whether they succeeded. */
final class Decoders {
  static final int ZLIB = 1;
  static final int LZO = 2;
  static final int ZSTD = 3;

  private Decoders() {}

  /** One zlib stream; trailing bytes are ignored. */
  static boolean zlib(byte[] source, int at, int length, byte[] target) {
    try (Inflater inflater = new Inflater()) {
      inflater.setInput(source, at, length);
      return inflater.inflate(target) == target.length || inflater.finished();
    } catch (DataFormatException e) {
      return false;
    }
  }

  /** One zstd frame; trailing bytes are ignored. */
  static boolean zstd(byte[] source, int at, int length, byte[] target) {
    try {
      long frame = Zstd.findFrameCompressedSize(source, at, length);
      if (Zstd.isError(frame) || frame > length) {
        return false;
      }
      long n = Zstd.decompressByteArray(target, 0, target.length, source, at, (int) frame);
      return !Zstd.isError(n);
    } catch (ZstdException e) {
      return false;
    }
  }
}
