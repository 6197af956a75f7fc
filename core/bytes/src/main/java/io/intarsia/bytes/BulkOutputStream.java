package io.intarsia.bytes;

import java.io.IOException;
import java.io.OutputStream;

/** An output stream whose subclasses implement only the array form of {@code write}. */
public abstract class BulkOutputStream extends OutputStream {
  @Override
  public final void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public abstract void write(byte[] bytes, int offset, int length) throws IOException;
}
