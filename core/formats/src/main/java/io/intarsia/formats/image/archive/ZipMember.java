package io.intarsia.formats.image.archive;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.Ranges;
import io.intarsia.bytes.Zeros;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import io.intarsia.formats.image.Unpacking;
import io.intarsia.formats.image.compressed.PlainStream;
import io.intarsia.formats.image.compressed.ZipMethods;
import java.io.IOException;

/**
 * A file in a zip archive.
 *
 * @param method of compression, or {@link #ENCRYPTED}
 * @param dataOffset the offset of its compressed data
 * @param compressedSize its size in the archive
 */
record ZipMember(
    String name,
    long size,
    int method,
    long crc,
    ByteSource archive,
    long dataOffset,
    long compressedSize,
    Unpacking unpacking)
    implements ArchiveMember {
  /** In place of a method. */
  static final int ENCRYPTED = -1;

  private static final int BLOCK_BYTES = 1 << 16;

  @Override
  public byte[] head(int maxBytes) throws IOException {
    if (isEmpty() || !isReadable()) {
      return new byte[0];
    }
    try (PlainStream in = stream()) {
      return in.readNBytes((int) Math.min(maxBytes, size));
    }
  }

  /** An empty member need not have a compressed stream. */
  private boolean isEmpty() {
    return size == 0 && crc == 0;
  }

  private boolean isReadable() {
    return method != ENCRYPTED && ZipMethods.isKnown(method);
  }

  @Override
  public boolean isBlank() throws IOException {
    if (isEmpty() || !isReadable()) {
      return isEmpty();
    }
    try (PlainStream in = stream()) {
      byte[] block = new byte[BLOCK_BYTES];
      for (int length = in.read(block); length >= 0; length = in.read(block)) {
        if (!Zeros.isZero(block, 0, length)) {
          return false;
        }
      }
      return true;
    }
  }

  @Override
  public ByteSource open() throws IOException {
    if (isEmpty()) {
      return new MemorySource(archive.description() + " > " + name, new byte[0]);
    } else if (!isReadable()) {
      throw new UnsupportedException(
          archive.description(),
          "member "
              + name
              + " is "
              + (method == ENCRYPTED ? "encrypted" : "compressed with unsupported method " + method)
              + "; "
              + Archives.UNPACK_IT);
    }
    try (PlainStream in = stream()) {
      return unpacking.unpack(in, archive.description() + " > " + name);
    }
  }

  private PlainStream stream() throws IOException {
    if (!Ranges.fits(dataOffset, compressedSize, archive.size())) {
      throw new MalformedException(archive.description(), "member " + name + " is truncated");
    }
    return ZipMethods.open(archive.slice(name, dataOffset, compressedSize), method, size, crc);
  }
}
