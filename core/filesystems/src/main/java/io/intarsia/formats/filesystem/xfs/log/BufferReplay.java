package io.intarsia.formats.filesystem.xfs.log;

import static io.intarsia.formats.filesystem.xfs.log.LogLayout.*;

import io.intarsia.bytes.BigEndian;
import io.intarsia.bytes.LittleEndian;
import io.intarsia.formats.MalformedException;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Replays buffer items (struct xfs_buf_log_format). A bitmap marks the changed 128-byte chunks,
 * which the following regions hold in order.
 */
final class BufferReplay {
  private final Geometry geometry;
  private final Overlay overlay;
  private final CancelledBuffers cancelled;
  private final String where;

  /** The length of each changed buffer, by disk offset, both in bytes. */
  private final Map<Long, Integer> changed = new TreeMap<>();

  BufferReplay(Geometry geometry, Overlay overlay, CancelledBuffers cancelled) {
    this.geometry = geometry;
    this.overlay = overlay;
    this.cancelled = cancelled;
    this.where = overlay.description();
  }

  /** Whether the item only cancels the buffer. */
  boolean isCancel(LogItem item) throws IOException {
    return (LittleEndian.u16(item.format(BLF_DATA_MAP), BLF_FLAGS) & BLF_CANCEL) != 0;
  }

  /** First pass: records the buffer as cancelled or as needed. */
  void prepare(LogItem item) throws IOException {
    byte[] format = item.format(BLF_DATA_MAP);
    int flags = LittleEndian.u16(format, BLF_FLAGS);
    int blocks = LittleEndian.u16(format, BLF_LEN);
    if ((flags & BLF_CANCEL) != 0) {
      cancelled.add(address(format), blocks);
      overlay.forget(address(format) * BASIC_BLOCK, (long) blocks * BASIC_BLOCK);
    } else if ((flags & (BLF_INODE_BUF | BLF_DQUOT_BUFS)) == 0) {
      overlay.expect(address(format) * BASIC_BLOCK, blocks * BASIC_BLOCK);
    }
  }

  /** Second pass: after this cancellation, the buffer's blocks may be reused. */
  void consumeCancellation(LogItem item) throws IOException {
    byte[] format = item.region(0);
    cancelled.consume(address(format), LittleEndian.u16(format, BLF_LEN));
  }

  /** The buffer's disk address in 512-byte units. */
  private static long address(byte[] format) {
    return LittleEndian.i64(format, BLF_BLKNO);
  }

  /** Second pass: applies a change of transaction {@code lsn} to a buffer that is not cancelled. */
  void replay(LogItem item, long lsn) throws IOException {
    byte[] format = item.format(BLF_DATA_MAP);
    int flags = LittleEndian.u16(format, BLF_FLAGS);
    int blocks = LittleEndian.u16(format, BLF_LEN);
    long address = address(format);
    // Inode buffers log only the unlinked list, which no visible file depends on.
    if ((flags & (BLF_INODE_BUF | BLF_DQUOT_BUFS)) != 0 || cancelled.contains(address, blocks)) {
      return;
    }
    int length = blocks * BASIC_BLOCK;
    check(length > 0 && length <= MAX_BUFFER, "length of a buffer");
    check(address >= 0 && address <= Long.MAX_VALUE / BASIC_BLOCK, "buffer address");
    long start = address * BASIC_BLOCK;
    overlay.require(start, length);
    if (!isNewerOnDisk(start, lsn)) {
      copy(item, format, start, length);
      changed.merge(start, length, Math::max);
      ReplayLimits.requireMemory(where, changed.size());
    }
  }

  /** Version 4 has no LSN, so it may temporarily go back to an older state. */
  private boolean isNewerOnDisk(long start, long lsn) throws IOException {
    if (!geometry.isVersion5()) {
      return false;
    }
    byte[] head = overlay.read(start, BASIC_BLOCK);
    @Nullable BlockKind kind = BlockKind.of(head);
    if (kind == null || !hasMatchingUuid(head, kind.uuid())) {
      return false;
    }
    long written = BigEndian.i64(head, kind.lsn());
    return written != 0 && written != -1 && Long.compareUnsigned(written, lsn) >= 0;
  }

  /** A superblock has the volume's UUID rather than the metadata UUID. */
  private boolean hasMatchingUuid(byte[] head, int at) {
    int end = at + UUID_LENGTH;
    return Arrays.equals(head, at, end, geometry.metadataUuid(), 0, UUID_LENGTH)
        || Arrays.equals(head, at, end, geometry.uuid(), 0, UUID_LENGTH);
  }

  private void copy(LogItem item, byte[] format, long start, int length) throws IOException {
    int bits = length / BLF_CHUNK;
    long words = LittleEndian.u32(format, BLF_MAP_SIZE);
    check(words <= (format.length - BLF_DATA_MAP) / Integer.BYTES, "buffer bitmap");
    int region = 1;
    int bit = next(format, 0, bits, words, true);
    while (bit < bits) {
      check(region < item.regions(), "number of regions of a buffer");
      byte[] bytes = item.region(region++);
      // Adjacent changes may span several regions.
      int count = Math.min(next(format, bit, bits, words, false) - bit, bytes.length / BLF_CHUNK);
      check(count > 0, "region of a buffer");
      overlay.write(start + (long) bit * BLF_CHUNK, bytes, 0, count * BLF_CHUNK);
      bit = next(format, bit + count, bits, words, true);
    }
  }

  /** The first bit at or after {@code from} that is set, or is not; {@code bits} if none is. */
  private static int next(byte[] format, int from, int bits, long words, boolean set) {
    int bit = from;
    while (bit < bits && isSet(format, bit, words) != set) {
      bit++;
    }
    return bit;
  }

  private static boolean isSet(byte[] format, int bit, long words) {
    int word = bit / Integer.SIZE;
    return word < words
        && (LittleEndian.i32(format, BLF_DATA_MAP + word * Integer.BYTES) >>> bit & 1) != 0;
  }

  /** Recomputes the checksums of all changed buffers. Call once, at the end. */
  void finish() throws IOException {
    if (!geometry.isVersion5()) {
      return;
    }
    for (Map.Entry<Long, Integer> buffer : changed.entrySet()) {
      byte[] bytes = overlay.read(buffer.getKey(), buffer.getValue());
      @Nullable BlockKind kind = BlockKind.of(bytes);
      if (kind != null && hasMatchingUuid(bytes, kind.uuid())) {
        Checksum.put(bytes, kind.crc());
        overlay.spend(bytes.length);
        overlay.write(buffer.getKey() + kind.crc(), bytes, kind.crc(), Integer.BYTES);
      }
    }
  }

  private void check(boolean valid, String what) throws MalformedException {
    if (!valid) {
      throw new MalformedException(where, "log: bad " + what);
    }
  }
}
