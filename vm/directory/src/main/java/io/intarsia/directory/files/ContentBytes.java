package io.intarsia.directory.files;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Zeros;
import java.io.IOException;
import java.nio.ByteBuffer;

/** A read-only file: a content, which may be empty, padded with zeros. */
record ContentBytes(ByteSource content) implements OpenBytes {
  @Override
  public void read(long offset, ByteBuffer into) throws IOException {
    int length = into.remaining();
    int stored = Math.clamp(content.size() - offset, 0, length);
    if (stored > 0) {
      content.read(offset, into.slice(into.position(), stored));
    }
    Zeros.fill(into, into.position() + stored, length - stored);
    into.position(into.limit());
  }

  @Override
  public boolean write(long offset, ByteBuffer bytes) {
    return false;
  }

  @Override
  public boolean zero(long offset, long length) {
    return false;
  }

  /** The valid length of the content is recorded elsewhere. */
  @Override
  public void truncate(long before, long size) {}

  @Override
  public long next(boolean data, long offset, long size) throws IOException {
    if (offset >= content.size()) {
      return data ? size : offset;
    }
    long found = data ? content.nextData(offset) : content.nextHole(offset);
    return data && found == content.size() ? size : Math.min(found, size);
  }

  @Override
  public void sync() {}

  @Override
  public void close() throws IOException {
    content.close();
  }
}
