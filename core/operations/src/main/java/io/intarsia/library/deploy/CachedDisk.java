package io.intarsia.library.deploy;

import io.intarsia.bytes.RangeList;
import io.intarsia.bytes.file.FileSource;
import io.intarsia.library.manifest.MapDifference;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * Another local disk image file with known content. Matching ranges are reflinked where the file
 * system supports it (Btrfs, XFS), and otherwise copied by the kernel. Not thread-safe.
 */
final class CachedDisk implements Closeable {
  /** File systems clone only whole blocks; this is the usual size. */
  private static final int BLOCK = 4096;

  private final DeployedNote note;
  private final MapDifference difference;
  private final FileSource source;
  private final FileChannel from;
  private final FileChannel to;
  private long copied;

  /** Takes the deployed disk's difference from this one, and the output file. */
  CachedDisk(CachedDisks.Candidate candidate, MapDifference difference, Path target)
      throws IOException {
    this.note = candidate.note();
    this.difference = difference;
    this.source = FileSource.open(candidate.file());
    try {
      this.from = FileChannel.open(candidate.file(), StandardOpenOption.READ);
      this.to = FileChannel.open(target, StandardOpenOption.WRITE);
    } catch (IOException e) {
      source.close();
      throw e;
    }
  }

  /** Copies the matching parts of the wanted ranges in {@code [start, end)}; returns the rest. */
  RangeList copy(RangeList wanted, long start, long end, PatchedFile file) throws IOException {
    if (wanted.next(start, end) == end) {
      return wanted;
    }
    RangeList equal = wanted.without(difference.ranges(start, end));
    equal.visit(start, end, (first, last) -> copy(first, last, file));
    return wanted.without(equal);
  }

  private void copy(long start, long end, PatchedFile file) throws IOException {
    long pos = start;
    while (pos < end) {
      long data = Math.min(end, source.nextData(pos));
      file.zero(pos, data);
      long hole = data < end ? Math.min(end, source.nextHole(data)) : end;
      long firstBlock = Math.min(hole, Math.ceilDiv(data, BLOCK) * BLOCK);
      long lastBlock = Math.max(firstBlock, hole - hole % BLOCK);
      transfer(data, firstBlock);
      transfer(firstBlock, lastBlock);
      transfer(lastBlock, hole);
      pos = hole;
    }
  }

  private void transfer(long start, long end) throws IOException {
    long pos = start;
    while (pos < end) {
      long count = from.transferTo(pos, end - pos, to.position(pos));
      if (count <= 0) {
        throw new IOException(source.description() + " was truncated while it was being read");
      }
      pos += count;
    }
    copied += end - start;
  }

  long copiedBytes() {
    return copied;
  }

  /** Whether the file still matches its sidecar. */
  boolean isUnchanged() throws IOException {
    return note.matches(source.state());
  }

  @Override
  public void close() throws IOException {
    try (source;
        from) {
      to.close();
    }
  }
}
