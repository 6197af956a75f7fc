package io.intarsia.library.checkin.assemble;

import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.sha256.Sha256Batch;
import io.intarsia.bytes.work.Budget;
import io.intarsia.library.workspace.Threads;
import io.intarsia.store.chunk.Fingerprint;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * Gathers copies of small files, so that a worker can hash them side by side. The buffers that the
 * files were read into hold too few of them to fill the SHA-256 lanes. Not thread-safe.
 */
final class DigestBatches {
  private static final int MAX_BUFFER_BYTES = Budget.scaled(8 << 20);

  /** A longer file would leave most lanes idle. */
  static final int MAX_FILE_BYTES = MAX_BUFFER_BYTES / 8;

  /** Hashing is about this fraction (1/n) of the workers' load. */
  private static final int THREADS_PER_BUFFER = 8;

  private final Executor threads;
  private final ArrayDeque<Buffer> full = new ArrayDeque<>();
  private Buffer buffer = new Buffer(new byte[0], new ArrayList<>());
  private @Nullable Group open;
  private int fileStart;
  private int fileBytes;
  private RangeList holes = new RangeList();

  /** Its bytes are in use until all of its groups are hashed. */
  private record Buffer(byte[] bytes, List<Group> groups) {}

  /** Files that are hashed together. */
  private record Group(Sha256Batch files, FutureTask<byte[]> digests) {}

  DigestBatches(Executor threads) {
    this.threads = threads;
  }

  /** Starts a file of at most {@link #MAX_FILE_BYTES}, and discards an unfinished one. */
  void begin(int sizeBytes) throws IOException {
    if (fileStart + sizeBytes > buffer.bytes.length) {
      submit();
      buffer = new Buffer(nextArray(), new ArrayList<>());
      fileStart = 0;
    }
    fileBytes = sizeBytes;
    holes = new RangeList();
  }

  /** The first array is short, because many check-ins need no more. */
  private byte[] nextArray() throws IOException {
    if (buffer.bytes.length < MAX_BUFFER_BYTES) {
      return new byte[buffer.bytes.length == 0 ? MAX_FILE_BYTES : MAX_BUFFER_BYTES];
    }
    full.add(buffer);
    if (full.size() <= Math.ceilDiv(Budget.threads(), THREADS_PER_BUFFER)) {
      return new byte[MAX_BUFFER_BYTES];
    }
    Buffer oldest = full.remove();
    for (Group group : oldest.groups) {
      digests(group);
    }
    return oldest.bytes;
  }

  void data(long offset, byte[] bytes, int at, int length) {
    System.arraycopy(bytes, at, buffer.bytes, fileStart + (int) offset, length);
  }

  void hole(long offset, long length) {
    holes.add(fileStart + offset, fileStart + offset + length);
  }

  /** Ends a file that its data and holes have covered. */
  PendingDigest finish() throws IOException {
    holes.visit(
        0, Long.MAX_VALUE, (from, to) -> Arrays.fill(buffer.bytes, (int) from, (int) to, (byte) 0));
    Group group = openGroup();
    int at = Fingerprint.LENGTH * group.files.add(fileStart, fileBytes);
    fileStart += fileBytes;
    return new PendingDigest() {
      @Override
      public boolean isDone() {
        return group.digests.isDone();
      }

      @Override
      public byte[] await() throws IOException {
        return Arrays.copyOfRange(digests(group), at, at + Fingerprint.LENGTH);
      }
    };
  }

  private Group openGroup() {
    if (open == null) {
      Sha256Batch files = new Sha256Batch(buffer.bytes);
      open = new Group(files, new FutureTask<>(files::digests));
      buffer.groups.add(open);
    }
    return open;
  }

  private void submit() {
    if (open != null) {
      threads.execute(open.digests);
      open = null;
    }
  }

  /** Hashes the group in this thread, unless a worker has started on it. */
  private byte[] digests(Group group) throws IOException {
    if (group.equals(open)) {
      open = null;
    }
    group.digests.run();
    return Threads.await(group.digests);
  }
}
