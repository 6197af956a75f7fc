package io.intarsia.bytes;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.NonWritableChannelException;
import java.nio.channels.SeekableByteChannel;
import org.jspecify.annotations.Nullable;

/** Lets a library read a limited number of bytes from a source, which it does not close. */
public final class LimitedChannel implements SeekableByteChannel {
  private final ByteSource source;
  private long bytesLeft;
  private long position;
  private @Nullable IOException failure;

  public LimitedChannel(ByteSource source, long maxBytes) {
    this.source = source;
    this.bytesLeft = maxBytes;
  }

  public boolean isExhausted() {
    return bytesLeft < 0;
  }

  /** Throws the source's I/O error, if any, which the library may have wrapped. */
  public void rethrowFailure() throws IOException {
    if (failure != null) {
      throw failure;
    }
  }

  @Override
  public int read(ByteBuffer target) throws IOException {
    if (position >= size()) {
      return -1;
    }
    int length = (int) Math.min(target.remaining(), size() - position);
    bytesLeft -= length;
    if (isExhausted()) {
      throw new IOException("too much was read");
    }
    try {
      target.put(source.read(position, length));
    } catch (IOException e) {
      failure = e;
      throw e;
    }
    position += length;
    return length;
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public SeekableByteChannel position(long newPosition) throws IOException {
    if (newPosition < 0) {
      throw new IOException("negative offset");
    }
    position = newPosition;
    return this;
  }

  @Override
  public long size() {
    return source.size();
  }

  @Override
  public int write(ByteBuffer bytes) {
    throw new NonWritableChannelException();
  }

  @Override
  public SeekableByteChannel truncate(long size) {
    throw new NonWritableChannelException();
  }

  @Override
  public boolean isOpen() {
    return true;
  }

  @Override
  public void close() {}
}
