package io.intarsia.formats.image.compressed;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import io.intarsia.bytes.BulkInputStream;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.IoFunction;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.tukaani.xz.MemoryLimitException;
import org.tukaani.xz.UnsupportedOptionsException;
import org.tukaani.xz.XZInputStream;

/**
 * A decompressing stream. Damaged or truncated input is a {@link MalformedException}, excessive
 * memory use an {@link UnsupportedException}; I/O errors pass through.
 */
public final class PlainStream extends BulkInputStream {
  static final int XZ_LIMIT_KIB = 136 << 10;

  private final ByteSource file;
  private final SourceStream input;
  private final InputStream plain;

  private PlainStream(ByteSource file, SourceStream input, InputStream plain) {
    this.file = file;
    this.input = input;
    this.plain = plain;
  }

  static PlainStream open(Compression compression, ByteSource file) throws IOException {
    return open(file, input -> decoder(compression, input));
  }

  static PlainStream open(ByteSource file, IoFunction<InputStream, InputStream> decoder)
      throws IOException {
    SourceStream input = new SourceStream(file);
    try {
      if (file.size() == 0) {
        // Not all libraries think that this is an error.
        throw new EOFException("the file is empty");
      }
      return new PlainStream(file, input, decoder.apply(input));
    } catch (IOException | RuntimeException e) {
      throw classify(file, input, e);
    }
  }

  private static InputStream decoder(Compression compression, InputStream input)
      throws IOException {
    return switch (compression) {
      case GZIP -> new GzipMembers(input);
      case XZ -> new XZInputStream(input, XZ_LIMIT_KIB);
      case ZSTD -> new ZstdFrames(input);
      case LZMA -> new LzmaAlone(input, XZ_LIMIT_KIB);
      case BZIP2 -> new BZip2CompressorInputStream(input, true);
    };
  }

  /** Classifies the libraries' various exceptions. An I/O error of the source passes through. */
  private static IOException classify(ByteSource file, SourceStream input, Exception e) {
    IOException failure = input.failure();
    if (failure != null) {
      return failure;
    }
    IOException classified =
        isBeyondLimits(e)
            ? new UnsupportedException(
                file.description(), "cannot decompress the file: " + e.getMessage())
            : new MalformedException(
                file.description(),
                "the compressed data is damaged or truncated: "
                    + reason(e)
                    + "; use --format raw to store the file unchanged");
    classified.initCause(e);
    return classified;
  }

  private static String reason(Exception e) {
    String fallback = e instanceof EOFException ? "unexpected EOF" : e.getClass().getSimpleName();
    return Objects.requireNonNullElse(e.getMessage(), fallback);
  }

  private static boolean isBeyondLimits(Exception e) {
    return e instanceof MemoryLimitException
        || e instanceof UnsupportedOptionsException
        || (e instanceof ZstdException zstd
            && Math.abs(zstd.getErrorCode()) == Zstd.errFrameParameterWindowTooLarge());
  }

  /** The trailing garbage after the compressed data; known only at the end. */
  public long ignoredBytes() {
    return plain instanceof GzipMembers gzip ? gzip.ignoredBytes() : 0;
  }

  @Override
  public int read(byte[] target, int offset, int length) throws IOException {
    try {
      return plain.read(target, offset, length);
    } catch (IOException | RuntimeException e) {
      throw classify(file, input, e);
    }
  }

  @Override
  public void close() throws IOException {
    plain.close();
  }
}
