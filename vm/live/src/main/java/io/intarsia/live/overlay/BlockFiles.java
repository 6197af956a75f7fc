package io.intarsia.live.overlay;

import io.intarsia.bytes.file.SparseFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A layer's data, addressed by disk offset and split across files because file systems limit file
 * sizes. Thread-safe except for closing.
 */
final class BlockFiles implements BlockBytes, Closeable {
  private static final long FILE_BYTES = 1L << 40;
  private static final int MIN_STREAMED_BYTES = 64 << 10;
  private static final long WRITEBACK_BYTES = 4 << 20;

  /** So that one {@code long} has a bit for each. */
  static final int MAX_FILES = Long.SIZE;

  private final List<SparseFile> files = new ArrayList<>();

  /** A bit per file that may have unsynced writes, including those of an earlier process. */
  private final AtomicLong unsynced = new AtomicLong(-1);

  private final AtomicLong lastWritebackEnd = new AtomicLong(-1);

  private BlockFiles() {}

  /** The size is the total of all files, in bytes. */
  static void create(Path directory, long size) throws IOException {
    for (int i = 0; i * FILE_BYTES < size; i++) {
      SparseFile.create(path(directory, i), Math.min(FILE_BYTES, size - i * FILE_BYTES));
    }
  }

  static BlockFiles open(Path directory, long size) throws IOException {
    BlockFiles opened = new BlockFiles();
    try {
      for (int i = 0; i * FILE_BYTES < size; i++) {
        opened.files.add(SparseFile.open(path(directory, i)));
      }
      return opened;
    } catch (IOException e) {
      opened.close();
      throw e;
    }
  }

  private static Path path(Path directory, int number) {
    return directory.resolve("data-" + number);
  }

  @Override
  public void read(long offset, ByteBuffer target) throws IOException {
    int length = target.remaining();
    for (int done = 0; done < length; ) {
      long at = offset + done;
      int count = (int) Math.min(length - done, bytesInFile(at));
      file(at).read(at % FILE_BYTES, target.slice(target.position() + done, count));
      done += count;
    }
  }

  @Override
  public void write(long offset, ByteBuffer source) throws IOException {
    int length = source.remaining();
    for (int done = 0; done < length; ) {
      long at = offset + done;
      int count = (int) Math.min(length - done, bytesInFile(at));
      file(at).write(at % FILE_BYTES, source.slice(source.position() + done, count));
      written(at);
      done += count;
    }
    if (length >= MIN_STREAMED_BYTES) {
      writeBackBehind(offset, offset + length);
    }
  }

  /**
   * Starts the writeback behind a stream of large writes, so that the disk works while data arrives
   * and not only during the next flush.
   */
  private void writeBackBehind(long from, long to) {
    long end = to / WRITEBACK_BYTES * WRITEBACK_BYTES;
    long start = end - WRITEBACK_BYTES;
    if (end > from && lastWritebackEnd.getAndSet(end) == start) {
      file(start).startWriteback(start % FILE_BYTES, WRITEBACK_BYTES);
    }
  }

  void punch(long offset, long length) throws IOException {
    for (long at = offset; at < offset + length; ) {
      long count = Math.min(offset + length - at, bytesInFile(at));
      file(at).punch(at % FILE_BYTES, count);
      written(at);
      at += count;
    }
  }

  /** Like {@link #punch}, but gives up instead of writing zeros. */
  boolean tryFree(long offset, long length) throws IOException {
    for (long at = offset; at < offset + length; ) {
      long count = Math.min(offset + length - at, bytesInFile(at));
      if (!file(at).tryFree(at % FILE_BYTES, count)) {
        return false;
      }
      written(at);
      at += count;
    }
    return true;
  }

  private static long bytesInFile(long offset) {
    return FILE_BYTES - offset % FILE_BYTES;
  }

  private SparseFile file(long offset) {
    return files.get((int) (offset / FILE_BYTES));
  }

  /** Call after the write, since a concurrent sync may have missed it. */
  private void written(long offset) {
    long bit = 1L << (offset / FILE_BYTES);
    if ((unsynced.get() & bit) == 0) {
      unsynced.accumulateAndGet(bit, (all, one) -> all | one);
    }
  }

  /** Returns when all changes before the call are durable. One thread at a time. */
  void sync() throws IOException {
    long written = unsynced.getAndSet(0);
    for (int i = 0; i < files.size(); i++) {
      if ((written >>> i & 1) != 0) {
        files.get(i).sync();
      }
    }
  }

  /** The first offset at or after {@code offset} that is data, or a hole, or else the end. */
  long next(boolean data, long offset) throws IOException {
    long start = offset / FILE_BYTES * FILE_BYTES;
    for (SparseFile file : files.subList((int) (offset / FILE_BYTES), files.size())) {
      long from = Math.max(offset - start, 0);
      long found = data ? file.nextData(from) : file.nextHole(from);
      if (found < file.size()) {
        return start + found;
      }
      start += file.size();
    }
    return start;
  }

  @Override
  public void close() {
    files.forEach(SparseFile::close);
  }
}
