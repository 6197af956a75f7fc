package io.intarsia.bytes;

import java.io.IOException;

/** A source whose description and size are known when it is created. */
public abstract class AbstractSource implements ByteSource {
  protected final String description;
  protected final long size;

  protected AbstractSource(String description, long size) {
    this.description = description;
    this.size = size;
  }

  @Override
  public final long size() {
    return size;
  }

  @Override
  public final String description() {
    return description;
  }

  /** Does nothing. Subclasses that own a resource override it. */
  @Override
  public void close() throws IOException {}
}
