package io.intarsia.formats.filesystem.xfs.log;

import static io.intarsia.formats.filesystem.xfs.log.LogLayout.*;

import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import java.util.ArrayList;
import java.util.List;

/** A transaction that is being assembled from its operations. */
final class Transaction {
  /** The memory overhead of a region. */
  private static final int REGION_BYTES = 64;

  private final LogBytes log;
  private final long lsn;
  private final byte[] header = new byte[TRANS_HEADER_SIZE];
  private final List<LogItem> items = new ArrayList<>();
  private int headerLength;
  private long memoryBytes = 4 * REGION_BYTES;

  /** Takes the LSN of the record in which the transaction began. */
  Transaction(LogBytes log, long lsn) {
    this.log = log;
    this.lsn = lsn;
  }

  long lsn() {
    return lsn;
  }

  List<LogItem> items() {
    return items;
  }

  /** The approximate memory usage. */
  long memoryBytes() {
    return memoryBytes;
  }

  /** Adds a region, which begins an item when the one before is complete. */
  void add(Region region) throws MalformedException {
    if (region.length() == 0) {
      return;
    }
    if (headerLength < TRANS_HEADER_SIZE) {
      addToHeader(region);
      return;
    }
    if (items.isEmpty() || items.getLast().isComplete()) {
      requireItem(region);
      items.add(new LogItem(log, region.record(), region.start()));
    }
    items.getLast().add(region.logOffset(), region.length());
    memoryBytes += REGION_BYTES;
  }

  /** Adds the continuation of a region from the previous record. */
  void addToLast(Region region) throws MalformedException {
    if (headerLength < TRANS_HEADER_SIZE) {
      addToHeader(region);
      return;
    }
    boolean valid =
        !items.isEmpty() && items.getLast().addToLast(region.logOffset(), region.length());
    check(valid, "continued region");
    memoryBytes += REGION_BYTES;
  }

  private void addToHeader(Region region) throws MalformedException {
    int length = region.length();
    check(length <= TRANS_HEADER_SIZE - headerLength, "header of a transaction");
    System.arraycopy(region.record(), region.start(), header, headerLength, length);
    headerLength += length;
    boolean valid =
        headerLength < Integer.BYTES || LittleEndian.i32(header, 0) == TRANS_HEADER_MAGIC;
    check(valid, "header of a transaction");
  }

  private void requireItem(Region region) throws MalformedException {
    check(region.length() >= ITEM_HEADER_SIZE, "item");
    int regions = LittleEndian.u16(region.record(), region.start() + ITEM_SIZE);
    check(regions > 0 && regions <= MAX_REGIONS, "number of regions");
  }

  private void check(boolean valid, String what) throws MalformedException {
    if (!valid) {
      throw new MalformedException(log.description(), "bad " + what);
    }
  }
}
