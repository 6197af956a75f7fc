package io.intarsia.directory.files;

import io.intarsia.bytes.file.SparseFile;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** A host file that holds all data of a file in the live directory. Thread-safe. */
final class HostFile implements OpenBytes {
  /** Holes to look for when estimating the data size; the rest counts as data. */
  private static final int MAX_HOLES = 256;

  private final Path path;
  private final RandomAccessFile file;
  private final FileChannel channel;

  HostFile(Path path) throws IOException {
    this.path = path;
    this.file = new RandomAccessFile(path.toFile(), "rw");
    this.channel = file.getChannel();
  }

  @Override
  public void read(long offset, ByteBuffer into) throws IOException {
    int start = into.position();
    while (into.hasRemaining()) {
      if (channel.read(into, offset + into.position() - start) < 0) {
        into.put(new byte[into.remaining()]);
      }
    }
  }

  @Override
  public boolean write(long offset, ByteBuffer bytes) throws IOException {
    int start = bytes.position();
    while (bytes.hasRemaining()) {
      channel.write(bytes, offset + bytes.position() - start);
    }
    return true;
  }

  @Override
  public void truncate(long before, long size) throws IOException {
    file.setLength(size);
  }

  @Override
  public boolean zero(long offset, long length) throws IOException {
    try (SparseFile holes = SparseFile.open(path)) {
      holes.punch(offset, length);
    }
    return true;
  }

  @Override
  public long next(boolean data, long offset, long size) throws IOException {
    try (SparseFile holes = SparseFile.open(path)) {
      return Math.min(size, data ? holes.nextData(offset) : holes.nextHole(offset));
    }
  }

  /** Estimates a file's size excluding holes. */
  static long dataBytes(Path path) throws IOException {
    try (SparseFile file = SparseFile.open(path)) {
      long bytes = 0;
      long at = file.nextData(0);
      for (int i = 0; i < MAX_HOLES && at < file.size(); i++) {
        long hole = file.nextHole(at);
        bytes += hole - at;
        at = file.nextData(hole);
      }
      return bytes + file.size() - at;
    }
  }

  @Override
  public void sync() throws IOException {
    channel.force(true);
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
