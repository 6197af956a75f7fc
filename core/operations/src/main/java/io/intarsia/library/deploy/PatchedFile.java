package io.intarsia.library.deploy;

import io.intarsia.bytes.Zeros;
import io.intarsia.bytes.file.SparseFile;
import io.intarsia.library.checkout.DiskSink;
import java.io.IOException;
import java.util.Arrays;
import java.util.concurrent.atomic.LongAdder;

/**
 * A disk that is updated in place. Only differing blocks are written, and zero blocks become holes.
 */
final class PatchedFile implements DiskSink {
  private static final int BLOCK = 4096;
  private static final int STEP = 1 << 16;
  private static final byte[] ZEROS = new byte[BLOCK];

  private final SparseFile file;
  private final LongAdder written = new LongAdder();

  /** Takes ownership of the file. */
  PatchedFile(SparseFile file) {
    this.file = file;
  }

  /** The action that a block needs. */
  private enum Action {
    NOTHING,
    BYTES,
    HOLE
  }

  @Override
  public void write(long diskOffset, byte[] bytes, int offset, int length) throws IOException {
    byte[] existing = new byte[Math.min(length, STEP)];
    int done = 0;
    while (done < length) {
      int step = (int) Math.min(length - done, STEP - (diskOffset + done) % STEP);
      file.read(diskOffset + done, existing, 0, step);
      patch(diskOffset + done, bytes, offset + done, existing, step);
      done += step;
    }
  }

  /** Writes runs of blocks that need the same action. */
  private void patch(long disk, byte[] bytes, int offset, byte[] existing, int length)
      throws IOException {
    Action action = Action.NOTHING;
    int start = 0;
    int at = 0;
    while (at < length) {
      int end = (int) Math.min(length, at + BLOCK - (disk + at) % BLOCK);
      Action next = action(bytes, offset + at, existing, at, end - at);
      if (next != action) {
        apply(action, disk + start, bytes, offset + start, at - start);
        start = at;
        action = next;
      }
      at = end;
    }
    apply(action, disk + start, bytes, offset + start, length - start);
  }

  private static Action action(byte[] bytes, int offset, byte[] existing, int at, int length) {
    if (Arrays.equals(bytes, offset, offset + length, existing, at, at + length)) {
      return Action.NOTHING;
    }
    return length == BLOCK && Zeros.isZero(bytes, offset, length) ? Action.HOLE : Action.BYTES;
  }

  private void apply(Action action, long disk, byte[] bytes, int offset, int length)
      throws IOException {
    if (action == Action.BYTES) {
      file.write(disk, bytes, offset, length);
      written.add(length);
    } else if (action == Action.HOLE) {
      file.punch(disk, length);
    }
  }

  /** Zeroes a range. Whole blocks become holes. */
  void zero(long from, long to) throws IOException {
    long pos = file.nextData(from);
    while (pos < to) {
      long end = Math.min(to, file.nextHole(pos));
      long first = Math.min(end, Math.ceilDiv(pos, BLOCK) * BLOCK);
      long last = Math.max(first, end - end % BLOCK);
      write(pos, ZEROS, 0, (int) (first - pos));
      if (first < last) {
        file.punch(first, last - first);
      }
      write(last, ZEROS, 0, (int) (end - last));
      pos = file.nextData(end);
    }
  }

  /** Bytes that differed and were written. */
  long writtenBytes() {
    return written.sum();
  }

  @Override
  public void finish() throws IOException {
    file.sync();
  }

  @Override
  public void close() {
    file.close();
  }
}
