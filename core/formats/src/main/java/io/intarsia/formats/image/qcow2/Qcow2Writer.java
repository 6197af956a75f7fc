package io.intarsia.formats.image.qcow2;

import io.intarsia.bytes.BigEndian;
import io.intarsia.formats.image.mapped.BlockWriter;
import io.intarsia.formats.image.mapped.DataBlocks;
import io.intarsia.formats.image.mapped.ImageFileWriter;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.Arrays;

/** Writes a new qcow2 image, version 3, with clusters of 64 KiB and without a backing file. */
public final class Qcow2Writer implements BlockWriter {
  /** Size of the blocks to announce. */
  public static final int BLOCK_BYTES = WriterPlan.CLUSTER_BYTES;

  private static final int SECTOR = 512;
  private static final int VERSION = 3;
  private static final int REFCOUNT_ORDER = 4;
  private static final int CLUSTERS_PER_TABLE = 1 << WriterPlan.TABLE_BITS;
  private static final long MAX_DISK_BYTES = 1L << 51;

  private final ImageFileWriter out;
  private final DataBlocks data;
  private final byte[] l1;
  private final WriterPlan plan;

  private Qcow2Writer(ImageFileWriter out, DataBlocks data, byte[] l1, WriterPlan plan) {
    this.out = out;
    this.data = data;
    this.l1 = l1;
    this.plan = plan;
  }

  /**
   * Overwrites a regular file, leaving it open. {@code data} uses {@link #BLOCK_BYTES}, covers at
   * most 2 PiB and must not change.
   */
  public static Qcow2Writer create(FileChannel file, DataBlocks data) throws IOException {
    if (data.diskSize() > MAX_DISK_BYTES) {
      throw new IllegalArgumentException(
          "the maximum size of a qcow2 disk is 2 PiB, not " + data.diskSize());
    }
    // QEMU wants an entry even for an empty disk.
    int entries = (int) Math.max(1, Math.ceilDiv(data.blockCount(), CLUSTERS_PER_TABLE));
    int tables = 0;
    for (int table = 0; table < entries; table++) {
      tables += hasTable(data, table) ? 1 : 0;
    }
    WriterPlan plan = WriterPlan.of(entries, tables, data.dataCount());
    return new Qcow2Writer(
        new ImageFileWriter(file, plan.totalClusters() * BLOCK_BYTES),
        data,
        new byte[entries * Qcow2Layout.ENTRY_BYTES],
        plan);
  }

  /** Whether any cluster that an L2 table describes holds data. */
  private static boolean hasTable(DataBlocks data, int table) {
    long first = (long) table << WriterPlan.TABLE_BITS;
    long last = first + CLUSTERS_PER_TABLE - 1;
    return data.diskSize() > 0 && (data.contains(last) || data.ordinal(last) > data.ordinal(first));
  }

  @Override
  public long virtualSize() {
    return (data.diskSize() + SECTOR - 1) & -SECTOR;
  }

  @Override
  public void write(long diskOffset, byte[] bytes, int offset, int length) throws IOException {
    long block = data.require(diskOffset);
    int inBlock = (int) (diskOffset % BLOCK_BYTES);
    for (int next = BLOCK_BYTES - inBlock; next < length; next += BLOCK_BYTES) {
      data.require(diskOffset + next);
    }
    // Neighbours that hold data are neighbours in the file.
    out.put(bytes, offset, length, plan.dataPlace() + data.ordinal(block) * BLOCK_BYTES + inBlock);
  }

  @Override
  public void finish() throws IOException {
    writeRefcounts();
    writeMap();
    out.put(header(), 0);
  }

  /** Every cluster of the file is used once. */
  private void writeRefcounts() throws IOException {
    byte[] table = new byte[plan.refcountTableClusters() * BLOCK_BYTES];
    byte[] block = new byte[BLOCK_BYTES];
    long left = plan.totalClusters();
    for (int i = 0; i < plan.refcountBlocks(); i++) {
      BigEndian.put64(table, i * Qcow2Layout.ENTRY_BYTES, plan.refcountBlockPlace(i));
      int used = (int) Math.min(left, WriterPlan.REFCOUNTS_PER_BLOCK);
      Arrays.fill(block, (byte) 0);
      for (int j = 0; j < used; j++) {
        block[2 * j + 1] = 1;
      }
      left -= used;
      out.put(block, plan.refcountBlockPlace(i));
    }
    out.put(table, BLOCK_BYTES);
  }

  private void writeMap() throws IOException {
    byte[] l2 = new byte[BLOCK_BYTES];
    long place = plan.l2Place();
    long host = plan.dataPlace();
    for (int table = 0; table < l1.length / Qcow2Layout.ENTRY_BYTES; table++) {
      if (hasTable(data, table)) {
        BigEndian.put64(l1, table * Qcow2Layout.ENTRY_BYTES, place | Qcow2Layout.FLAG_COPIED);
        host = fillL2(table, l2, host);
        out.put(l2, place);
        place += BLOCK_BYTES;
      }
    }
    out.put(l1, plan.l1Place());
  }

  /**
   * Fills a table whose first data cluster is at a place, and returns the place behind its last.
   */
  private long fillL2(int table, byte[] l2, long firstHost) {
    long first = (long) table << WriterPlan.TABLE_BITS;
    long host = firstHost;
    for (int i = 0; i < CLUSTERS_PER_TABLE; i++) {
      boolean there = data.contains(first + i);
      BigEndian.put64(l2, i * Qcow2Layout.ENTRY_BYTES, there ? host | Qcow2Layout.FLAG_COPIED : 0);
      host += there ? BLOCK_BYTES : 0;
    }
    return host;
  }

  private byte[] header() {
    byte[] header = new byte[BLOCK_BYTES];
    BigEndian.put32(header, 0, Qcow2Layout.MAGIC);
    BigEndian.put32(header, Qcow2Layout.VERSION_OFFSET, VERSION);
    BigEndian.put32(header, Qcow2Layout.CLUSTER_BITS_OFFSET, WriterPlan.CLUSTER_BITS);
    BigEndian.put64(header, Qcow2Layout.SIZE_OFFSET, virtualSize());
    BigEndian.put32(header, Qcow2Layout.L1_ENTRIES_OFFSET, l1.length / Qcow2Layout.ENTRY_BYTES);
    BigEndian.put64(header, Qcow2Layout.L1_TABLE_OFFSET, plan.l1Place());
    BigEndian.put64(header, Qcow2Layout.REFCOUNT_TABLE_OFFSET, BLOCK_BYTES);
    BigEndian.put32(header, Qcow2Layout.REFCOUNT_CLUSTERS_OFFSET, plan.refcountTableClusters());
    BigEndian.put32(header, Qcow2Layout.REFCOUNT_ORDER_OFFSET, REFCOUNT_ORDER);
    BigEndian.put32(header, Qcow2Layout.HEADER_LENGTH_OFFSET, Qcow2Layout.V3_MIN_HEADER_BYTES);
    return header;
  }
}
