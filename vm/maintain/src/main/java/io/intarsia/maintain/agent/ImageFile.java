package io.intarsia.maintain.agent;

import static io.intarsia.maintain.agent.SystemCallException.EINVAL;
import static io.intarsia.maintain.agent.SystemCallException.ENOTTY;
import static io.intarsia.maintain.agent.SystemCallException.EOPNOTSUPP;

import io.intarsia.library.error.LibraryException;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Arrays;

/** A file or directory that an agent has opened. */
public record ImageFile(ImageFiles files, String path, int descriptor) implements Closeable {
  public static final int READ = 0;
  public static final int WRITE = 1;
  public static final int READ_WRITE = 2;
  public static final int CREATE = 0100;
  public static final int EXCLUSIVE = 0200;
  public static final int TRUNCATE = 01000;
  public static final int APPEND = 02000;

  private static final int CHUNK_BYTES = 1 << 20;
  private static final long MAX_COPIED_BYTES = 4L << 30;

  /** A call whose first argument is this file. */
  public Reply call(Call call, Object... arguments) throws IOException {
    Object[] all = new Object[arguments.length + 1];
    all[0] = descriptor;
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    try {
      return files.call(call, all);
    } catch (SystemCallException e) {
      throw e.about(path);
    }
  }

  public FileStatus status() throws IOException {
    return FileStatus.read(call(Call.STAT, false));
  }

  /** Returns fewer bytes only at the end of the file. */
  public byte[] read(long offset, int length) throws IOException {
    byte[] bytes = new byte[0];
    while (bytes.length < length) {
      int wanted = Math.min(CHUNK_BYTES, length - bytes.length);
      byte[] chunk = call(Call.READ, offset + bytes.length, wanted).bytes(wanted);
      bytes = Arrays.copyOf(bytes, bytes.length + chunk.length);
      System.arraycopy(chunk, 0, bytes, bytes.length - chunk.length, chunk.length);
      if (chunk.length < wanted) {
        break;
      }
    }
    return bytes;
  }

  public void write(long offset, byte[] bytes, int from, int length) throws IOException {
    for (int done = 0; done < length; done += CHUNK_BYTES) {
      int end = from + Math.min(length, done + CHUNK_BYTES);
      call(Call.WRITE, offset + done, Arrays.copyOfRange(bytes, from + done, end));
    }
  }

  public void transferTo(OutputStream out) throws IOException {
    long size = status().size();
    if (size > MAX_COPIED_BYTES) {
      throw new LibraryException("in the image, " + RawText.decode(path) + " is larger than 4 GiB");
    }
    for (long at = 0; at < size; at += CHUNK_BYTES) {
      out.write(read(at, CHUNK_BYTES));
    }
  }

  /** Writes from the start of the file. Closing the stream leaves the file open. */
  public OutputStream output() {
    OutputStream direct =
        new OutputStream() {
          private long offset;

          @Override
          public void write(int oneByte) throws IOException {
            write(new byte[] {(byte) oneByte}, 0, 1);
          }

          @Override
          public void write(byte[] bytes, int from, int length) throws IOException {
            ImageFile.this.write(offset, bytes, from, length);
            offset += length;
          }
        };
    return new BufferedOutputStream(direct, CHUNK_BYTES);
  }

  /** The flags that {@code lsattr} shows; 0 if the file system has none. */
  public long flags() throws IOException {
    try {
      return call(Call.FLAGS, -1).number();
    } catch (SystemCallException e) {
      if (e.is(ENOTTY, EOPNOTSUPP, EINVAL)) {
        return 0;
      }
      throw e;
    }
  }

  @Override
  public void close() throws IOException {
    call(Call.CLOSE);
  }
}
