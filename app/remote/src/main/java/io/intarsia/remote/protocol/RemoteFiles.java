package io.intarsia.remote.protocol;

import io.intarsia.bytes.AbstractSource;
import io.intarsia.bytes.BulkInputStream;
import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.Ranges;
import io.intarsia.formats.image.BackingFiles;
import io.intarsia.library.checkin.GivenImage;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads the files that the peer offers ({@link OfferedFiles}). Thread-safe. */
public final class RemoteFiles {
  /** How much is requested before the first reply is read. */
  private static final int BATCH_BYTES = 8 * Wire.MAX_DATA;

  private final Wire wire;

  public RemoteFiles(Wire wire) {
    this.wire = wire;
  }

  /** The image that the peer offers in its next message. */
  public GivenImage image() throws IOException {
    OfferedFiles.Descriptor file = readDescriptor();
    if (file == null) {
      return GivenImage.ofStream(new Stream());
    }
    return new GivenImage(
        null, new File(file, () -> {}), backingFiles(file.id()), this::requireUnchanged);
  }

  /**
   * The disk that the peer offers in its next message.
   *
   * @param connection closed when the disk is closed
   */
  public ByteSource disk(Closeable connection) throws IOException {
    return new File(Objects.requireNonNull(readDescriptor()), connection);
  }

  private OfferedFiles.@Nullable Descriptor readDescriptor() throws IOException {
    expect(OfferedFiles.FILE);
    return (OfferedFiles.Descriptor) wire.value(OfferedFiles.Descriptor.class);
  }

  private void expect(String kind) throws IOException {
    String next = wire.next();
    if (next == null) {
      throw new EOFException("the connection closed before a reply arrived");
    }
    if (next.equals(Failure.MESSAGE)) {
      throw ((Failure) Objects.requireNonNull(wire.value(Failure.class))).toException();
    }
    if (!next.equals(kind)) {
      throw new MalformedMessageException(
          "protocol error: unexpected reply '" + next + "' to a " + kind + " request");
    }
  }

  private synchronized void requireUnchanged() throws IOException {
    wire.send(OfferedFiles.CHECK, null);
    wire.flush();
    expect(OfferedFiles.DONE);
  }

  private synchronized Extents extents(int id, long offset) throws IOException {
    wire.send(OfferedFiles.EXTENTS, List.of(id, offset));
    wire.flush();
    expect(OfferedFiles.EXTENTS);
    return (Extents) Objects.requireNonNull(wire.value(Extents.class));
  }

  private synchronized int readStream(byte[] target, int offset, int length) throws IOException {
    wire.send(OfferedFiles.STREAM, length);
    wire.flush();
    return receive(target, offset, length);
  }

  /** Receives all replies even if one is an error, so that none is left for a later request. */
  private synchronized void readBatch(
      int id, long offset, byte[] target, int targetOffset, int length) throws IOException {
    for (int at = 0; at < length; at += Wire.MAX_DATA) {
      wire.send(OfferedFiles.READ, List.of(id, offset + at, Math.min(Wire.MAX_DATA, length - at)));
    }
    wire.flush();
    IOException failure = null;
    for (int at = 0; at < length; at += Wire.MAX_DATA) {
      int part = Math.min(Wire.MAX_DATA, length - at);
      try {
        int sent = receive(target, targetOffset + at, part);
        if (sent < part) {
          throw new MalformedMessageException(
              "the client sent no data for offset " + (offset + at + sent));
        }
      } catch (MalformedMessageException
          | InterruptedIOException
          | EOFException
          | SocketException e) {
        throw e;
      } catch (IOException e) {
        failure = Objects.requireNonNullElse(failure, e);
      }
    }
    if (failure != null) {
      throw failure;
    }
  }

  private int receive(byte[] target, int offset, int length) throws IOException {
    expect(Wire.DATA);
    int sent = wire.dataLength();
    if (sent > length) {
      throw new MalformedMessageException(
          "protocol error: received " + sent + " bytes, but requested only " + length);
    }
    wire.data(target, offset, sent);
    return sent;
  }

  private synchronized OfferedFiles.Descriptor open(int id, String name) throws IOException {
    wire.send(OfferedFiles.OPEN, List.of(id, name));
    wire.flush();
    return Objects.requireNonNull(readDescriptor());
  }

  private synchronized void close(int id) throws IOException {
    wire.send(OfferedFiles.CLOSE, id);
    wire.flush();
  }

  /** Opens an image's backing files, if the peer allows it. */
  private BackingFiles backingFiles(int id) {
    return name -> {
      OfferedFiles.Descriptor file = open(id, name);
      return new BackingFiles.Backing(new File(file, () -> {}), backingFiles(file.id()));
    };
  }

  private final class File extends AbstractSource {
    private final OfferedFiles.Descriptor file;
    private final Closeable connection;
    private volatile Extents last = Extents.NONE;

    File(OfferedFiles.Descriptor file, Closeable connection) {
      super(file.description(), file.size());
      this.file = file;
      this.connection = connection;
    }

    @Override
    public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
      Ranges.check(this, offset, length);
      Extents known = last;
      if (length > 0 && known.covers(offset) && known.nextData(offset) >= offset + length) {
        Arrays.fill(target, targetOffset, targetOffset + length, (byte) 0);
        return;
      }
      for (int at = 0; at < length; at += BATCH_BYTES) {
        readBatch(
            file.id(), offset + at, target, targetOffset + at, Math.min(BATCH_BYTES, length - at));
      }
    }

    @Override
    public long nextData(long offset) throws IOException {
      return offset >= size() ? size() : extentsAt(offset).nextData(offset);
    }

    @Override
    public long nextHole(long offset) throws IOException {
      return offset >= size() ? size() : extentsAt(offset).nextHole(offset);
    }

    private Extents extentsAt(long offset) throws IOException {
      Extents known = last;
      if (!known.covers(offset)) {
        known = extents(file.id(), offset);
        if (!known.covers(offset)) {
          throw new MalformedMessageException(
              "protocol error: invalid extent list at offset " + offset);
        }
        last = known;
      }
      return known;
    }

    @Override
    public void close() throws IOException {
      try {
        RemoteFiles.this.close(file.id());
      } finally {
        connection.close();
      }
    }
  }

  /** A sequential source, such as standard input. */
  private final class Stream extends BulkInputStream {
    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
      int limit = Math.min(length, Wire.MAX_DATA);
      if (limit == 0) {
        return 0;
      }
      int sent = readStream(target, offset, limit);
      return sent == 0 ? -1 : sent;
    }
  }
}
