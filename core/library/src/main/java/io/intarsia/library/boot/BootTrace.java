package io.intarsia.library.boot;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The disk ranges that a version reads while booting, in order. It uses disk offsets, not store
 * locations, so repacking does not invalidate it.
 *
 * @param runs disjoint runs with at most {@link #MAX_BLOCKS} blocks in total
 */
public record BootTrace(List<Run> runs) {
  /** The block size of most file systems. */
  public static final int BLOCK_BYTES = 4096;

  /** 1 GiB. */
  static final int MAX_BLOCKS = 1 << 18;

  /** The trace of a version that has never been booted, nor has its parent. */
  public static final BootTrace EMPTY = new BootTrace(List.of());

  private static final int FORMAT = 2;
  private static final long MAX_DISK_BLOCKS = 1L << 38;

  /** The fraction of a boot's reads that must be new for its trace to replace the stored one. */
  private static final double MIN_NEW_FRACTION = 0.1;

  /**
   * Consecutive blocks.
   *
   * @param first the number of the first block on the disk
   */
  public record Run(long first, int count) {
    /** The byte offset on the disk. */
    public long offset() {
      return first * BLOCK_BYTES;
    }

    /** The length in bytes. */
    public long length() {
      return (long) count * BLOCK_BYTES;
    }
  }

  public BootTrace {
    runs = List.copyOf(runs);
  }

  /**
   * The trace of some reads.
   *
   * @param blocks in the order in which they were read, each once
   */
  static BootTrace of(Iterable<Long> blocks) {
    List<Run> runs = new ArrayList<>();
    for (long block : blocks) {
      Run last = runs.isEmpty() ? null : runs.getLast();
      if (last != null && last.first + last.count == block) {
        runs.set(runs.size() - 1, new Run(last.first, last.count + 1));
      } else {
        runs.add(new Run(block, 1));
      }
    }
    return new BootTrace(runs);
  }

  private Set<Long> blocks() {
    Set<Long> blocks = new HashSet<>();
    for (Run run : runs) {
      for (int i = 0; i < run.count; i++) {
        blocks.add(run.first + i);
      }
    }
    return blocks;
  }

  /**
   * Whether this trace should replace the stored one. Programs that only inspect a disk read little
   * of it and do not count as boots.
   */
  boolean replaces(BootTrace known) {
    Set<Long> read = blocks();
    Set<Long> before = known.blocks();
    long news = read.stream().filter(block -> !before.contains(block)).count();
    return news > MIN_NEW_FRACTION * read.size() && read.size() > before.size() / 2;
  }

  /** Encodes the trace, using a few bytes per run. */
  public byte[] toBytes() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeByte(FORMAT);
      writeNumber(out, runs.size());
      long end = 0;
      for (Run run : runs) {
        long ahead = run.first - end;
        writeNumber(out, ahead << 1 ^ ahead >> 63);
        writeNumber(out, run.count);
        end = run.first + run.count;
      }
    } catch (IOException e) {
      throw new IllegalStateException(e); // writing to an array cannot fail
    }
    return bytes.toByteArray();
  }

  /**
   * Decodes {@link #toBytes}. A trace in another format decodes as empty.
   *
   * @throws IOException if the data is not a trace
   */
  public static BootTrace of(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    if (in.readByte() != FORMAT) {
      return EMPTY;
    }
    List<Run> runs = new ArrayList<>();
    long end = 0;
    long blocksLeft = MAX_BLOCKS;
    for (long left = within(readNumber(in), MAX_BLOCKS); left > 0; left--) {
      long ahead = readNumber(in);
      long first = within(end + (ahead >>> 1 ^ -(ahead & 1)), MAX_DISK_BLOCKS);
      int count = (int) within(readNumber(in), blocksLeft);
      runs.add(new Run(first, count));
      end = first + count;
      blocksLeft -= count;
    }
    return new BootTrace(runs);
  }

  private static long within(long value, long most) throws IOException {
    if (value < 0 || value > most) {
      throw new IOException("a boot trace is damaged");
    }
    return value;
  }

  /** Seven bits in each byte, the lowest first; the last byte is below 128. */
  private static void writeNumber(DataOutputStream out, long value) throws IOException {
    long left = value;
    for (; (left & ~0x7FL) != 0; left >>>= 7) {
      out.writeByte((int) (left | 0x80));
    }
    out.writeByte((int) left);
  }

  private static long readNumber(DataInputStream in) throws IOException {
    long value = 0;
    for (int shift = 0; shift < Long.SIZE; shift += 7) {
      byte next = in.readByte();
      value |= (next & 0x7FL) << shift;
      if (next >= 0) {
        return value;
      }
    }
    throw new IOException("a boot trace is damaged");
  }
}
