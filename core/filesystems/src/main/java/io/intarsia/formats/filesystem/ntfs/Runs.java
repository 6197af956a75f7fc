package io.intarsia.formats.filesystem.ntfs;

import io.intarsia.bytes.BinarySearch;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.util.Arrays;

/**
 * An attribute's run list. It maps virtual cluster numbers (VCN), contiguous from 0, to logical
 * cluster numbers (LCN) or to sparse runs.
 */
final class Runs {
  /** At 16 bytes each, 32 MiB. */
  static final int MAX_RUNS = 2 << 20;

  /** The LCN of a sparse run. */
  static final long SPARSE = -1;

  private final Volume volume;
  private final long maxVcn;
  private int count;
  private long[] ends = new long[4];
  private long[] lcns = new long[4];
  private long allocated;

  Runs(Volume volume) {
    this.volume = volume;
    this.maxVcn = Long.MAX_VALUE / volume.clusterSize();
  }

  /** The runs of a single attribute extent, with VCNs starting at 0. */
  static Runs ofPiece(Volume volume, Attribute piece)
      throws MalformedException, UnsupportedException {
    Runs runs = new Runs(volume);
    runs.decode(piece);
    return runs;
  }

  /** Appends the runs of the next extent of the attribute (mapping pairs). */
  void append(Attribute piece) throws MalformedException, UnsupportedException {
    if (piece.isResident() || piece.lowestVcn() != end()) {
      throw volume.malformed("attribute extents are not contiguous");
    }
    decode(piece);
    // An attribute without clusters may say either -1 or 0.
    if (piece.highestVcn() != end() - 1 && piece.highestVcn() != 0) {
      throw volume.malformed("a run list is shorter than its attribute");
    }
  }

  private void decode(Attribute piece) throws MalformedException, UnsupportedException {
    byte[] bytes = piece.record();
    int at = piece.runsAt();
    long lcn = 0;
    while (at < piece.end() && bytes[at] != 0) {
      int lengthBytes = bytes[at] & 0xF;
      int lcnBytes = (bytes[at] >> 4) & 0xF;
      int next = at + 1 + lengthBytes + lcnBytes;
      if (lengthBytes == 0 || lengthBytes > 8 || lcnBytes > 8 || next > piece.end()) {
        throw volume.malformed("data run overruns its attribute");
      }
      long length = signed(bytes, at + 1, lengthBytes);
      lcn += signed(bytes, at + 1 + lengthBytes, lcnBytes);
      add(length, lcnBytes == 0 ? SPARSE : lcn);
      at = next;
    }
  }

  private static long signed(byte[] bytes, int at, int length) {
    if (length == 0) {
      return 0;
    }
    long value = bytes[at + length - 1];
    for (int i = at + length - 2; i >= at; i--) {
      value = (value << 8) | (bytes[i] & 0xFF);
    }
    return value;
  }

  private void add(long length, long lcn) throws MalformedException, UnsupportedException {
    if (length <= 0 || length > maxVcn - end()) {
      throw volume.malformed("invalid data run of " + length + " clusters");
    }
    if (lcn != SPARSE) {
      allocated += length;
      // Limits an attribute to the volume's cluster count, which bounds the time to read it.
      if (!volume.holds(lcn, length) || !volume.holds(0, allocated)) {
        throw volume.malformed("clusters " + lcn + "+" + length + " outside the volume");
      }
    }
    if (count > 0 && joins(lcn)) {
      ends[count - 1] += length;
      return;
    }
    if (count == MAX_RUNS) {
      throw volume.unsupported("an attribute has more than " + MAX_RUNS + " runs");
    }
    if (count == ends.length) {
      ends = Arrays.copyOf(ends, 2 * count);
      lcns = Arrays.copyOf(lcns, 2 * count);
    }
    ends[count] = end() + length;
    lcns[count] = lcn;
    count++;
  }

  private boolean joins(long lcn) {
    long last = lcns[count - 1];
    return lcn == SPARSE ? last == SPARSE : last != SPARSE && last + length(count - 1) == lcn;
  }

  int count() {
    return count;
  }

  /** One past the last virtual cluster. */
  long end() {
    return count == 0 ? 0 : ends[count - 1];
  }

  /** First virtual cluster of a run. */
  long start(int run) {
    return run == 0 ? 0 : ends[run - 1];
  }

  long end(int run) {
    return ends[run];
  }

  long length(int run) {
    return end(run) - start(run);
  }

  /** First cluster of a run in the volume, or {@link #SPARSE}. */
  long lcn(int run) {
    return lcns[run];
  }

  /** Clusters that are not sparse. */
  long allocated() {
    return allocated;
  }

  /** The run that holds a virtual cluster; {@link #count} when none does. */
  int runOf(long vcn) {
    return BinarySearch.first(0, count, i -> ends[i] > vcn);
  }
}
