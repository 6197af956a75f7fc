package io.intarsia.formats.image.archive;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Zeros;
import java.io.IOException;

/** A file in a tar archive; closing its source does nothing. */
record TarMember(String name, ByteSource source) implements ArchiveMember {
  private static final int BLOCK_BYTES = 1 << 16;

  @Override
  public long size() {
    return source.size();
  }

  @Override
  public byte[] head(int maxBytes) throws IOException {
    return source.read(0, (int) Math.min(maxBytes, source.size()));
  }

  @Override
  public boolean isBlank() throws IOException {
    byte[] block = new byte[BLOCK_BYTES];
    for (long at = source.nextData(0); at < size(); ) {
      int length = (int) Math.min(block.length, size() - at);
      source.read(at, block, 0, length);
      if (!Zeros.isZero(block, 0, length)) {
        return false;
      }
      at = source.nextData(at + length);
    }
    return true;
  }

  @Override
  public ByteSource open() {
    return source;
  }
}
