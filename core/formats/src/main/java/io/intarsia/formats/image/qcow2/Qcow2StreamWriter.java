package io.intarsia.formats.image.qcow2;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.Zeros;
import io.intarsia.bytes.file.FullWrites;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes a version 3 qcow2 image with 4 or 64 KiB clusters in disk order. Unlike {@link
 * Qcow2Writer}, it supports compressed clusters and overlays, whose file offsets depend on what was
 * written before. Not thread-safe, except for {@link Compression#compress}. Uses two bytes of
 * memory per cluster of the file: 32 MiB for 1 TiB.
 */
public final class Qcow2StreamWriter {

  public enum Compression {
    NONE,
    ZLIB,
    ZSTD;

    /** Compresses a cluster of {@link #CLUSTER_BYTES}; null to store it as is. Thread-safe. */
    public byte @Nullable [] compress(byte[] bytes, int offset) {
      return switch (this) {
        case NONE -> null;
        case ZLIB -> ClusterEncoder.zlib(bytes, offset, CLUSTER_BYTES);
        case ZSTD -> ClusterEncoder.zstd(bytes, offset, CLUSTER_BYTES);
      };
    }
  }

  /** A backing file's name (1 to 1,023 bytes) and format ({@code raw} or {@code qcow2}). */
  public record Backing(String name, String format) {}

  /** The default cluster size, and the only one that supports compression. */
  public static final int CLUSTER_BYTES = 1 << WriterPlan.CLUSTER_BITS;

  /** The small cluster size, with which an overlay duplicates little of its backing file. */
  public static final int FINE_CLUSTER_BYTES = 1 << 12;

  private static final int SECTOR = 512;
  private static final int HEADER_BYTES = 112;
  private static final int SECTORS_SHIFT = 62 - (WriterPlan.CLUSTER_BITS - 8);

  private final FileChannel out;
  private final long diskSize;
  private final Compression compression;
  private final @Nullable Backing backing;
  private final int clusterBytes;
  private final int clustersPerTable;
  private final byte[] l1;
  private final byte[] l2;
  private final ByteBuffer run = ByteBuffer.allocate(4 * CLUSTER_BYTES);
  private long runStart;
  private short[] refcounts = new short[1024];
  private long clusters;
  private long packNext;
  private long packEnd;
  private long table = -1;

  private Qcow2StreamWriter(
      FileChannel out,
      long diskSize,
      int clusterBytes,
      Compression compression,
      @Nullable Backing backing) {
    this.clusterBytes = clusterBytes;
    this.clustersPerTable = clusterBytes / Qcow2Layout.ENTRY_BYTES;
    long perTable = (long) clusterBytes * clustersPerTable;
    long tables = Math.max(1, Math.ceilDiv(diskSize, perTable));
    if (diskSize < 0 || tables * Qcow2Layout.ENTRY_BYTES > Qcow2Layout.MAX_L1_BYTES) {
      throw new IllegalArgumentException(
          "unsupported disk size for this qcow2 cluster size: " + diskSize + " bytes");
    }
    if (backing != null && nameBytes(backing).length > Qcow2Layout.MAX_BACKING_NAME_BYTES) {
      throw new IllegalArgumentException("the backing file name is too long");
    }
    this.out = out;
    this.diskSize = diskSize;
    this.compression = compression;
    this.backing = backing;
    this.l1 = new byte[(int) tables * Qcow2Layout.ENTRY_BYTES];
    this.l2 = new byte[clusterBytes];
  }

  /**
   * Begins an image.
   *
   * @param out a regular file, open for writing; it is truncated and left open
   * @param diskSize bytes of the virtual disk, padded to sectors of 512 bytes: 0 to 2 PiB, and with
   *     fine clusters to 8 TiB
   * @param clusterBytes {@link #CLUSTER_BYTES}, or {@link #FINE_CLUSTER_BYTES} without compression
   */
  public static Qcow2StreamWriter create(
      FileChannel out,
      long diskSize,
      int clusterBytes,
      Compression compression,
      @Nullable Backing backing)
      throws IOException {
    Qcow2StreamWriter writer =
        new Qcow2StreamWriter(out, diskSize, clusterBytes, compression, backing);
    out.truncate(0);
    // The header, then the L1 table.
    writer.allocate(1 + Math.ceilDiv(writer.l1.length, writer.clusterBytes));
    return writer;
  }

  /**
   * Writes a cluster of the disk. Zeros become a zero cluster over a backing file, and are skipped
   * otherwise.
   *
   * @param number the cluster number, greater than the previous one
   * @param bytes holds the whole cluster at {@code offset}, padded with zeros past the disk's end
   * @param packed the result of {@link Compression#compress}
   */
  public void cluster(long number, byte[] bytes, int offset, byte @Nullable [] packed)
      throws IOException {
    if (Zeros.isZero(bytes, offset, clusterBytes)) {
      zero(number);
    } else {
      int entry = entry(number);
      BigEndian.put64(l2, entry, store(bytes, offset, packed));
    }
  }

  /** Like {@link #cluster}, for a cluster of zeros. */
  public void zero(long number) throws IOException {
    if (backing != null) {
      BigEndian.put64(l2, entry(number), Qcow2Layout.FLAG_ZERO);
    }
  }

  /**
   * Like {@link #cluster}, but the caller writes the data, at the returned file offset. Bytes that
   * it does not write read as zeros.
   */
  public long reserve(long number) throws IOException {
    int entry = entry(number);
    long host = allocate(1);
    BigEndian.put64(l2, entry, host | Qcow2Layout.FLAG_COPIED);
    return host;
  }

  /** Moves on to a cluster's L2 table, and returns the offset of its entry there. */
  private int entry(long number) throws IOException {
    long wanted = number / clustersPerTable;
    if (wanted != table) {
      flushTable();
      table = wanted;
    }
    return (int) (number % clustersPerTable) * Qcow2Layout.ENTRY_BYTES;
  }

  /** Stores a cluster and returns its L2 entry. */
  private long store(byte[] bytes, int offset, byte @Nullable [] packed) throws IOException {
    if (packed == null) {
      long host = allocate(1);
      put(bytes, offset, clusterBytes, host);
      return host | Qcow2Layout.FLAG_COPIED;
    }
    int length = packed.length;
    long host = allocateCompressed(length);
    put(packed, 0, length, host);
    long lastSector = (host + length - 1) / SECTOR;
    long first = host >>> WriterPlan.CLUSTER_BITS;
    long last = (lastSector * SECTOR) >>> WriterPlan.CLUSTER_BITS;
    for (long cluster = first; cluster <= last; cluster++) {
      refcounts[(int) cluster]++;
    }
    return host | (lastSector - host / SECTOR) << SECTORS_SHIFT | Qcow2Layout.FLAG_COMPRESSED;
  }

  /** Allocates space for compressed data, which may span two adjacent host clusters. */
  private long allocateCompressed(int length) {
    if (length > packEnd - packNext) {
      boolean grows = packEnd == clusters * clusterBytes && packNext < packEnd;
      long added = allocate(1);
      // Its refcount is the number of compressed clusters in it.
      refcounts[(int) (added >>> WriterPlan.CLUSTER_BITS)] = 0;
      packNext = grows ? packNext : added;
      packEnd = added + clusterBytes;
    }
    long hostOffset = packNext;
    packNext += length;
    return hostOffset;
  }

  private long allocate(int count) {
    long first = clusters;
    clusters += count;
    if (clusters > refcounts.length) {
      refcounts = Arrays.copyOf(refcounts, Math.toIntExact(2 * clusters));
    }
    Arrays.fill(refcounts, (int) first, (int) clusters, (short) 1);
    return first * clusterBytes;
  }

  private void flushTable() throws IOException {
    if (table >= 0) {
      long hostOffset = allocate(1);
      put(l2, 0, clusterBytes, hostOffset);
      BigEndian.put64(
          l1, (int) table * Qcow2Layout.ENTRY_BYTES, hostOffset | Qcow2Layout.FLAG_COPIED);
      Arrays.fill(l2, (byte) 0);
    }
  }

  /** Writes the remaining data, the tables and the header, without syncing. */
  public void finish() throws IOException {
    flushTable();
    put(l1, 0, l1.length, clusterBytes);
    int blocks = 0;
    int tableClusters = 0;
    for (int needed = -1; needed != blocks; ) {
      needed = blocks;
      tableClusters = Math.ceilDiv(Math.max(1, blocks) * Qcow2Layout.ENTRY_BYTES, clusterBytes);
      blocks = (int) Math.ceilDiv(clusters + tableClusters + blocks, refcountsPerBlock());
    }
    long refcountTable = allocate(tableClusters);
    byte[] blockOffsets = new byte[tableClusters * clusterBytes];
    long firstBlock = allocate(blocks);
    for (int i = 0; i < blocks; i++) {
      long hostOffset = firstBlock + (long) i * clusterBytes;
      BigEndian.put64(blockOffsets, i * Qcow2Layout.ENTRY_BYTES, hostOffset);
      put(refcountBlock(i), 0, clusterBytes, hostOffset);
    }
    put(blockOffsets, 0, blockOffsets.length, refcountTable);
    put(header(refcountTable, tableClusters), 0, clusterBytes, 0);
    writeRun();
  }

  private int refcountsPerBlock() {
    return clusterBytes / Short.BYTES;
  }

  private byte[] refcountBlock(int number) {
    byte[] block = new byte[clusterBytes];
    int first = number * refcountsPerBlock();
    int count = (int) Math.min(refcountsPerBlock(), clusters - first);
    for (int i = 0; i < count; i++) {
      BigEndian.put16(block, i * Short.BYTES, refcounts[first + i]);
    }
    return block;
  }

  private byte[] header(long refcountTable, int tableClusters) {
    byte[] b = Qcow2File.header(clusterBytes, diskSize, l1.length / Long.BYTES, HEADER_BYTES);
    BigEndian.put64(b, Qcow2Layout.L1_TABLE_OFFSET, clusterBytes);
    BigEndian.put64(b, Qcow2Layout.REFCOUNT_TABLE_OFFSET, refcountTable);
    BigEndian.put32(b, Qcow2Layout.REFCOUNT_CLUSTERS_OFFSET, tableClusters);
    if (compression == Compression.ZSTD) {
      BigEndian.put64(b, Qcow2Layout.INCOMPATIBLE_OFFSET, Qcow2Layout.FEATURE_COMPRESSION_TYPE);
      b[Qcow2Layout.COMPRESSION_TYPE_OFFSET] = Qcow2Header.COMPRESSION_ZSTD;
    }
    if (backing != null) {
      putBacking(b, backing);
    }
    return b;
  }

  /** Writes the backing format extension, the end marker (zeros) and the backing file name. */
  private static void putBacking(byte[] b, Backing backing) {
    byte[] format = backing.format().getBytes(StandardCharsets.US_ASCII);
    byte[] name = nameBytes(backing);
    BigEndian.put32(b, HEADER_BYTES, Qcow2Layout.EXTENSION_BACKING_FORMAT);
    BigEndian.put32(b, HEADER_BYTES + 4, format.length);
    System.arraycopy(format, 0, b, HEADER_BYTES + 8, format.length);
    int hostOffset = HEADER_BYTES + 8 + ((format.length + 7) & -8) + 8;
    System.arraycopy(name, 0, b, hostOffset, name.length);
    BigEndian.put64(b, Qcow2Layout.BACKING_NAME_OFFSET, hostOffset);
    BigEndian.put32(b, Qcow2Layout.BACKING_LENGTH_OFFSET, name.length);
  }

  private static byte[] nameBytes(Backing backing) {
    return backing.name().getBytes(StandardCharsets.UTF_8);
  }

  /** Coalesces adjacent writes, since one write per cluster is slow. */
  private void put(byte[] bytes, int offset, int length, long hostOffset) throws IOException {
    for (int done = 0; done < length; ) {
      if (!run.hasRemaining() || hostOffset + done != runStart + run.position()) {
        writeRun();
        runStart = hostOffset + done;
      }
      int count = Math.min(length - done, run.remaining());
      run.put(bytes, offset + done, count);
      done += count;
    }
  }

  private void writeRun() throws IOException {
    FullWrites.write(out, run.flip(), runStart);
    run.clear();
  }
}
