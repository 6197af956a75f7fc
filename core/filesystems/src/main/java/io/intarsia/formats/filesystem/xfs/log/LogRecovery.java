package io.intarsia.formats.filesystem.xfs.log;

import static io.intarsia.formats.filesystem.xfs.log.LogLayout.*;

import io.intarsia.bytes.BigEndian;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Replays the log from tail to head, after a first pass that finds cancelled and needed blocks. */
public final class LogRecovery {
  private final LogRing ring;
  private final LogBytes log;
  private final Geometry geometry;
  private final LogRecord last;
  private final ReplayLimits limits;
  private final Overlay overlay;
  private final BufferReplay buffers;
  private final InodeReplay inodes;
  private final NewInodes newInodes;
  private final Intents intents;
  private long transactions;
  private long pendingOwnerChanges;

  private LogRecovery(LogRing ring, Geometry geometry, LogRecord last) {
    this.ring = ring;
    this.log = new LogBytes(ring);
    this.geometry = geometry;
    this.last = last;
    this.limits = new ReplayLimits(geometry.fileSystem().description());
    this.overlay = new Overlay(geometry.fileSystem(), limits);
    CancelledBuffers cancelled = new CancelledBuffers(overlay.description());
    this.buffers = new BufferReplay(geometry, overlay, cancelled);
    this.inodes = new InodeReplay(geometry, overlay, cancelled);
    this.newInodes = new NewInodes(geometry, overlay, cancelled);
    this.intents = new Intents(overlay.description());
  }

  /**
   * Replays the log into an overlay, or returns null if it is clean.
   *
   * @throws UnsupportedException if the log has a foreign byte order or exceeds {@link
   *     ReplayLimits}
   */
  public static @Nullable LogReplay replay(Geometry geometry) throws IOException {
    LogRing ring = LogRing.of(geometry);
    @Nullable LogRecord last = LogHead.lastRecord(ring, geometry.uuid());
    if (last == null || last.isUnmount(ring)) {
      return null;
    }
    return new LogRecovery(ring, geometry, last).replay();
  }

  private LogReplay replay() throws IOException {
    try (overlay) {
      limits.allow(pass(this::prepare));
      overlay.readAhead();
      pass(this::replay);
      buffers.finish();
      return new LogReplay(
          overlay.finish(), transactions, intents.unfinished() + pendingOwnerChanges);
    }
  }

  /** Returns the length of the records in bytes. */
  private long pass(Transactions.Visitor visitor) throws IOException {
    Transactions open = new Transactions(log, visitor);
    long lsn = last.tail();
    long left = ring.blocks();
    while (true) {
      int block = (int) lsn;
      if (block < 0 || block >= ring.blocks()) {
        throw malformed("tail", block);
      }
      LogRecord record = LogRecord.read(ring, block, geometry.uuid());
      left -= record.blocks();
      if (record.lsn() != lsn || left < 0) {
        throw malformed("record sequence number", block);
      }
      if (BigEndian.i32(record.header(), H_FMT) != FMT_LINUX_LE) {
        throw new UnsupportedException(ring.description(), "big-endian logs are not supported");
      }
      RecordBody body = RecordBody.read(ring, record);
      if (!body.checksumIsValid()) {
        throw malformed("record checksum", block);
      }
      open.add(record, log.open(record, body));
      if (block == last.block()) {
        return (ring.blocks() - left) * LogLayout.BASIC_BLOCK;
      }
      lsn = after(record);
    }
  }

  /** The LSN of the next record. The cycle increases when the log wraps. */
  private long after(LogRecord record) {
    long next = record.block() + (long) record.blocks();
    long cycle = record.lsn() >>> Integer.SIZE;
    return next < ring.blocks()
        ? (cycle << Integer.SIZE) | next
        : (cycle + 1) << Integer.SIZE | (next - ring.blocks());
  }

  private MalformedException malformed(String what, int block) {
    return new MalformedException(ring.description(), "bad " + what + " at block " + block);
  }

  private void prepare(Transaction transaction) throws IOException {
    for (LogItem item : transaction.items()) {
      if (!item.isComplete()) {
        throw new MalformedException(ring.description(), "bad number of regions");
      }
      if (item.type() == LI_BUF) {
        buffers.prepare(item);
      } else if (item.type() == LI_INODE) {
        inodes.prepare(item);
      }
    }
  }

  /** Replays buffers first, then the inodes in them, then cancellations. */
  private void replay(Transaction transaction) throws IOException {
    transactions++;
    for (LogItem item : transaction.items()) {
      if (item.type() == LI_BUF && !buffers.isCancel(item)) {
        buffers.replay(item, transaction.lsn());
      } else if (item.type() == LI_ICREATE) {
        newInodes.replay(item);
      }
    }
    for (LogItem item : transaction.items()) {
      if (item.type() == LI_INODE) {
        pendingOwnerChanges += inodes.replay(item, transaction.lsn()) ? 0 : 1;
      } else if (item.type() != LI_BUF && item.type() != LI_ICREATE) {
        intents.add(item);
      }
    }
    for (LogItem item : transaction.items()) {
      if (item.type() == LI_BUF && buffers.isCancel(item)) {
        buffers.consumeCancellation(item);
      }
    }
  }
}
