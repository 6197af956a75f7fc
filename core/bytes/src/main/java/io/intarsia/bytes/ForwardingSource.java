package io.intarsia.bytes;

import java.io.IOException;

/** A wrapper that has the size, description and holes of another source, and closes it. */
public abstract class ForwardingSource implements ByteSource {
  private final ByteSource source;

  protected ForwardingSource(ByteSource source) {
    this.source = source;
  }

  @Override
  public long size() {
    return source.size();
  }

  @Override
  public String description() {
    return source.description();
  }

  @Override
  public long nextData(long offset) throws IOException {
    return source.nextData(offset);
  }

  @Override
  public long nextHole(long offset) throws IOException {
    return source.nextHole(offset);
  }

  @Override
  public void close() throws IOException {
    source.close();
  }
}
