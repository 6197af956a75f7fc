package io.intarsia.nbd;

import io.intarsia.bytes.DiskCopy;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Tells a copy's requests from a guest's on one connection. {@code qemu-img convert}, {@code
 * nbdcopy} and QEMU's block jobs query the block status of a range, and then read it. A guest's
 * reads come without a query. Thread-safe.
 */
final class CopiedRanges {
  /** A qcow2 overlay queries parts of a cluster when its guest writes. */
  private static final int MIN_QUERY_BYTES = 1 << 20;

  /** How far QEMU's parallel reads may be out of order. */
  private static final int MAX_DISTANCE_BYTES = 4 << 20;

  /** A data extent and a hole for each of the requests that QEMU can have in flight. */
  private static final int MAX_RANGES = 32;

  private final DiskCopy copy = new DiskCopy();
  private final ArrayDeque<Range> ranges = new ArrayDeque<>();

  private static final class Range {
    final Request query;
    final long to;
    long copiedTo;

    Range(Request query, long to) {
      this.query = query;
      this.to = to;
      this.copiedTo = query.offset();
    }

    /**
     * QEMU asks for one extent at a time. A block job first does so for the whole disk while the
     * guest runs, so only reads that proceed from the start of the extent count.
     */
    boolean takes(Request read) {
      if (read.offset() >= to || end(read) <= query.offset()) {
        return false;
      }
      boolean isNext =
          copiedTo == query.offset()
              ? read.offset() <= copiedTo
              : Math.abs(read.offset() - copiedTo) <= MAX_DISTANCE_BYTES;
      if (isNext) {
        copiedTo = Math.max(copiedTo, end(read));
      }
      return isNext || !query.has(Protocol.CMD_FLAG_REQ_ONE);
    }
  }

  /** Records the reply to a block status query, which describes the disk up to {@code to}. */
  synchronized void answered(Request query, long to) {
    if (isForCopy(query)) {
      ranges.addFirst(new Range(query, to));
      if (ranges.size() > MAX_RANGES) {
        ranges.removeLast();
      }
    }
  }

  /** The copy to which a request belongs, if any. To be called in the order of arrival. */
  synchronized @Nullable DiskCopy copyOf(Request request) {
    boolean isCopy =
        switch (request.command()) {
          case Protocol.CMD_BLOCK_STATUS -> isForCopy(request);
          case Protocol.CMD_READ -> isTaken(request);
          default -> false;
        };
    return isCopy ? copy : null;
  }

  /** A short query counts if it asks for the rest of the previous one. */
  private boolean isForCopy(Request query) {
    return query.length() >= MIN_QUERY_BYTES
        || (!ranges.isEmpty() && end(ranges.getFirst().query) == end(query));
  }

  private boolean isTaken(Request read) {
    boolean isTaken = false;
    for (Range range : ranges) {
      isTaken |= range.takes(read);
    }
    return isTaken;
  }

  private static long end(Request request) {
    return request.offset() + request.length();
  }
}
