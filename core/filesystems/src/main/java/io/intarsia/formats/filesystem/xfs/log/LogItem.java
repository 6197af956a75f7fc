package io.intarsia.formats.filesystem.xfs.log;

import static io.intarsia.formats.filesystem.xfs.log.LogLayout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** One item of a transaction: log regions, the first of which describes the change. */
final class LogItem {
  private final LogBytes log;
  private final int type;
  private final int total;

  /** The log offset and length of each part of a region, which may span several records. */
  private final List<long[]> regions = new ArrayList<>(2);

  /** The item's {@link LogLayout#ITEM_HEADER_SIZE} header bytes are at offset {@code at}. */
  LogItem(LogBytes log, byte[] head, int at) {
    this.log = log;
    this.type = LittleEndian.u16(head, at);
    this.total = LittleEndian.u16(head, at + ITEM_SIZE);
  }

  void add(long logOffset, int length) {
    regions.add(new long[] {logOffset, length});
  }

  /** Appends the continuation of the last region from the next record. */
  boolean addToLast(long logOffset, int length) {
    long[] last = regions.getLast();
    if (last.length >= 2 * MAX_PIECES) {
      return false;
    }
    long[] more = Arrays.copyOf(last, last.length + 2);
    more[last.length] = logOffset;
    more[last.length + 1] = length;
    regions.set(regions.size() - 1, more);
    return true;
  }

  /** Whether it has as many regions as the first one says. */
  boolean isComplete() {
    return regions.size() >= total;
  }

  int regions() {
    return regions.size();
  }

  /** Reads a region; an oversized one is malformed. */
  byte[] region(int index) throws IOException {
    long[] pieces = regions.get(index);
    long length = 0;
    for (int i = 1; i < pieces.length; i += 2) {
      length += pieces[i];
    }
    if (length > MAX_REGION) {
      throw new MalformedException(log.description(), "bad region length");
    }
    byte[] bytes = new byte[(int) length];
    int done = 0;
    for (int i = 0; i < pieces.length; i += 2) {
      byte[] piece = log.read(pieces[i], (int) pieces[i + 1]);
      System.arraycopy(piece, 0, bytes, done, piece.length);
      done += piece.length;
    }
    return bytes;
  }

  /** Reads the first region, which must have this length. */
  byte[] format(int length) throws IOException {
    byte[] format = region(0);
    if (format.length < length) {
      throw new MalformedException(log.description(), "item is truncated");
    }
    return format;
  }

  /** One of the LI constants, or another number. */
  int type() {
    return type;
  }
}
