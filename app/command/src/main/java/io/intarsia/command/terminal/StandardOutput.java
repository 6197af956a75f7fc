package io.intarsia.command.terminal;

import io.intarsia.bytes.linux.Errno;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Wraps standard output so that its errors can be distinguished from other I/O errors. */
public final class StandardOutput extends FilterOutputStream {

  public StandardOutput(OutputStream out) {
    super(out);
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public void write(byte[] bytes, int offset, int length) throws IOException {
    try {
      out.write(bytes, offset, length);
    } catch (IOException e) {
      throw new Failure(e);
    }
  }

  /** A write to standard output failed, because of a closed pipe or a full disk. */
  public static final class Failure extends IOException {
    Failure(IOException cause) {
      super("cannot write to standard output: " + cause.getMessage(), cause);
    }

    /** Whether the reader closed the pipe, as {@code head} does. */
    public boolean isBrokenPipe() {
      return Errno.EPIPE.caused(this);
    }
  }
}
