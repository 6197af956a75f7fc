package io.intarsia.formats.filesystem.xfs.log;

import static io.intarsia.formats.filesystem.xfs.log.LogLayout.*;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.work.Budget;
import io.intarsia.formats.MalformedException;
import io.intarsia.formats.UnsupportedException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Assembles transactions from log operations, which may be interleaved. */
final class Transactions {
  /** Older kernels write checkpoints of up to an eighth of the log. */
  private static final long MAX_MEMORY_BYTES = Math.max(64L << 20, Budget.maxHeap() / 4);

  private final LogBytes log;
  private final Visitor committed;
  private final Map<Integer, Transaction> open = new HashMap<>();
  private long memoryBytes;

  interface Visitor {
    void transaction(Transaction transaction) throws IOException;
  }

  Transactions(LogBytes log, Visitor committed) {
    this.log = log;
    this.committed = committed;
  }

  void add(LogRecord record, byte[] body) throws IOException {
    int at = 0;
    for (long left = record.operations(); left > 0 && at < body.length; left--) {
      check(body.length - at >= OP_HEADER_SIZE, "operation");
      int id = BigEndian.i32(body, at);
      long length = BigEndian.u32(body, at + OP_LEN);
      int client = body[at + OP_CLIENTID] & 0xFF;
      int flags = body[at + OP_FLAGS] & 0xFF & ~OP_END;
      at += OP_HEADER_SIZE;
      check(length <= body.length - at, "length of an operation");
      check(client == CLIENT_TRANSACTION || client == CLIENT_LOG, "operation client ID");
      Transaction transaction = open.get(id);
      if (flags == OP_START) {
        check(transaction == null, "transaction start");
        start(id, record.lsn());
      } else if (transaction != null) {
        operation(
            id, transaction, flags, new Region(body, at, (int) length, log.logOffset(record, at)));
      }
      at += (int) length;
    }
  }

  private void start(int id, long lsn) throws IOException {
    Transaction transaction = new Transaction(log, lsn);
    open.put(id, transaction);
    charge(transaction.memoryBytes());
  }

  /**
   * Handles an operation of an open transaction. Those begun before the tail are already on disk.
   */
  private void operation(int id, Transaction transaction, int flags, Region region)
      throws IOException {
    long before = transaction.memoryBytes();
    if ((flags & OP_WAS_CONTINUED) != 0) {
      transaction.addToLast(region);
    } else if (flags == 0 || flags == OP_CONTINUE) {
      transaction.add(region);
    } else {
      check(flags == OP_COMMIT || flags == OP_UNMOUNT, "flags of an operation");
      open.remove(id);
      memoryBytes -= before;
      if (flags == OP_COMMIT) {
        committed.transaction(transaction);
      }
      return;
    }
    charge(transaction.memoryBytes() - before);
  }

  private void charge(long more) throws UnsupportedException {
    memoryBytes += more;
    if (memoryBytes > MAX_MEMORY_BYTES) {
      throw new UnsupportedException(log.description(), "not enough memory for the transactions");
    }
  }

  private void check(boolean valid, String what) throws MalformedException {
    if (!valid) {
      throw new MalformedException(log.description(), "bad " + what);
    }
  }
}
