package io.intarsia.live.overlay;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.file.SparseFile;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.Map;
import java.util.concurrent.atomic.LongAccumulator;
import org.jspecify.annotations.Nullable;

/**
 * One layer of an overlay: the blocks written while it was on top. Writers must claim blocks first.
 * Specified in docs/internals/formats/overlay.md. Thread-safe except for closing.
 */
final class Layer implements Closeable {
  static final int BLOCK = 4096;
  static final long MAX_DISK_BYTES = (long) BlockFiles.MAX_FILES << 40;

  /** More dirty bitmap pages than this, at 4 KiB each, trigger a flush. */
  private static final int MAX_UNWRITTEN_PAGES = 1024;

  private final int number;
  private final long size;
  private final BlockBitmap present;
  private final BlockFiles files;
  private final LoggedBlocks logged;
  private volatile LayerHeader header;
  private volatile BlockBytes bytes;

  /**
   * The bounds of the requests that have failed since the log was cleared. They may have left data
   * and log entries for absent blocks, which a recovery would add.
   */
  private final LongAccumulator failedFrom = new LongAccumulator(Math::min, Long.MAX_VALUE);

  private final LongAccumulator failedEnd = new LongAccumulator(Math::max, 0);

  /** The first write since the layer was opened, as {@link System#nanoTime}. */
  private volatile @Nullable Long firstWriteNanos;

  private Layer(
      int number,
      LayerHeader header,
      BlockBitmap present,
      BlockFiles files,
      LoggedBlocks logged,
      byte[] key) {
    this.number = number;
    this.size = header.size();
    this.header = header;
    this.present = present;
    this.files = files;
    this.logged = logged;
    this.bytes = encrypted(logged, key);
  }

  private static BlockBytes encrypted(LoggedBlocks logged, byte[] key) {
    return key.length == 0 ? logged : new EncryptedBlocks(logged, new BlockCipher(key));
  }

  /** Writes and syncs the files of an empty layer, but does not sync the directory. */
  static void create(Path directory, LayerHeader header) throws IOException {
    LoggedBlocks.create(directory);
    extend(directory, header);
  }

  /** Grows the files to fit the header's disk size. The header is written last. */
  static void extend(Path directory, LayerHeader header) throws IOException {
    long count = Math.ceilDiv(header.size(), BLOCK);
    Path bitmap = bitmap(directory);
    BlockFiles.create(directory, count * BLOCK);
    SparseFile.create(bitmap, BlockBitmap.fileBytes(count));
    try (SparseFile file = SparseFile.open(bitmap)) {
      file.write(0, header.encode(), 0, BLOCK);
      file.sync();
    }
  }

  static Layer open(Path directory, int number, LayerKeys keys) throws IOException {
    SparseFile bitmap = SparseFile.open(bitmap(directory));
    try {
      LayerHeader header = LayerHeader.read(directory);
      if (header.isEncrypted() == keys.areEmpty()) {
        throw new IOException(
            directory + " does not match the store: only one of the two is encrypted");
      }
      byte[] key = keys.of(header.epoch());
      if (header.keyCheck() != keys.check(header.epoch())) {
        throw new IOException(
            directory + " is damaged, or encrypted with a data key that the store has lost");
      }
      BlockFiles files = BlockFiles.open(directory, Math.ceilDiv(header.size(), BLOCK) * BLOCK);
      BlockBitmap present = new BlockBitmap(bitmap);
      LoggedBlocks logged = LoggedBlocks.open(directory, files, present);
      return new Layer(number, header, present, files, logged, key);
    } catch (IOException e) {
      bitmap.close();
      throw e;
    }
  }

  static Path bitmap(Path directory) {
    return directory.resolve("blocks");
  }

  /** The epoch of the data key behind this layer's key. */
  int epoch() {
    return header.epoch();
  }

  /**
   * Gives an empty layer another key. Call after a flush, with no concurrent writes.
   *
   * @throws java.io.SyncFailedException if it is unknown which key the layer has
   */
  void changeKey(LayerKeys keys, int epoch) throws IOException {
    LayerHeader changed = LayerHeader.of(size, keys, epoch);
    BlockBytes encrypted = encrypted(logged, keys.of(epoch));
    clearLog();
    logged.sync(); // or a recovery could add the block of a failed write, under the old key
    present.writeHeader(changed.encode());
    present.sync();
    bytes = encrypted;
    header = changed;
  }

  int number() {
    return number;
  }

  long size() {
    return size;
  }

  /** The next offset inside (or outside) this layer's blocks, else the size of the disk. */
  long next(boolean inLayer, long offset) throws IOException {
    return next(inLayer, offset, size);
  }

  /** Searches only up to {@code end}. */
  long next(boolean inLayer, long offset, long end) throws IOException {
    long found = present.next(inLayer, offset / BLOCK, Math.ceilDiv(end, BLOCK)) * BLOCK;
    return Math.clamp(found, offset, end);
  }

  boolean isEmpty() throws IOException {
    return next(true, 0) == size;
  }

  /** Null if nothing has been written or zeroed since the layer was opened. */
  @Nullable Long firstWriteNanos() {
    return firstWriteNanos;
  }

  private void noteWrite() {
    if (firstWriteNanos == null) {
      firstWriteNanos = System.nanoTime();
    }
  }

  /** Reads from blocks that this layer has. */
  void read(long offset, ByteBuffer target) throws IOException {
    bytes.read(offset, target);
  }

  /** Within blocks that this layer has: the first offset that may be data, or is a hole. */
  long nextInBlocks(boolean data, long offset) throws IOException {
    return files.next(data, offset);
  }

  /** Writes whole blocks. */
  void write(long offset, ByteBuffer source) throws IOException {
    long end = offset + source.remaining();
    noteWrite();
    try {
      bytes.write(offset, source);
      present.set(offset / BLOCK, end / BLOCK);
    } catch (IOException e) {
      recordFailure(offset, end);
      throw e;
    }
  }

  private void recordFailure(long offset, long end) {
    failedFrom.accumulate(offset);
    failedEnd.accumulate(end);
  }

  /** Frees the data of the absent blocks in {@code [first, end)}, if the file system can. */
  private void freeAbsent(long first, long end) {
    try {
      for (long at = present.next(false, first, end); at < end; ) {
        long data = Math.clamp(files.next(true, at * BLOCK) / BLOCK, at, end);
        long kept = present.next(true, data, end);
        if (!files.tryFree(data * BLOCK, (kept - data) * BLOCK)) {
          return;
        }
        at = present.next(false, kept, end);
      }
    } catch (IOException e) {
      DebugLog.ignored("cannot free unused blocks of an overlay", e);
      return; // the data is never read, and the next recovery tries again
    }
  }

  /** Whether this layer has blocks in a range, or a recovery might add data of a failed write. */
  boolean mayHaveBlocks(long offset, long end) throws IOException {
    boolean overlapsFailure = offset < failedEnd.get() && failedFrom.get() < end;
    return next(true, offset, end) < end || (overlapsFailure && files.next(true, offset) < end);
  }

  /** Whether a flush has recorded that this layer has all of these whole blocks. */
  boolean isFlushed(long offset, long end) throws IOException {
    return present.isInFile(offset / BLOCK, end / BLOCK);
  }

  /** Zeroes whole blocks, including stale data that a crash left in absent blocks. */
  void zero(long offset, long length) throws IOException {
    noteWrite();
    try {
      logged.zero(offset, length);
      present.set(offset / BLOCK, (offset + length) / BLOCK);
    } catch (IOException e) {
      recordFailure(offset, offset + length);
      throw e;
    }
  }

  /** Whether the dirty bitmap pages or the write log have reached their limit. */
  boolean needsFlush() {
    return present.unwrittenPages() > MAX_UNWRITTEN_PAGES || logged.isFull();
  }

  /** Recovers and syncs the unflushed writes of a dead process. Requires exclusive access. */
  void recover() throws IOException {
    present.writeHeader(header.encode()); // older releases would ignore the log
    long blocks = Math.ceilDiv(size, BLOCK);
    logged.recover(blocks);
    syncAll(); // the dead process may have written bits, too
    if (!logged.isEmpty()) {
      logged.clear();
      logged.sync(); // or an entry that did not match could match a freed block
    }
    freeAbsent(0, blocks);
  }

  /** Like {@link #flush}, but also covers bits that were written without a sync. */
  void syncAll() throws IOException {
    flush();
    present.sync();
  }

  /** Writes the bits without any sync, after which only a power failure can lose data. */
  void flushToPageCache() throws IOException {
    Map<Long, BitSet> pages = present.takeUnwritten();
    present.write(pages);
    present.forget(pages);
  }

  /** Syncs all earlier writes. Single-threaded; never retry after {@code SyncFailedException}. */
  void flush() throws IOException {
    Map<Long, BitSet> pages = present.takeUnwritten();
    files.sync();
    if (!pages.isEmpty()) {
      present.write(pages);
      present.sync();
      present.forget(pages);
    }
  }

  /** Also frees the data of failed writes. Call after a flush, with no concurrent writes. */
  void clearLog() throws IOException {
    if (present.unwrittenPages() == 0) {
      logged.clear();
      if (failedEnd.get() > 0) {
        logged.sync();
        freeAbsent(failedFrom.getThenReset() / BLOCK, failedEnd.getThenReset() / BLOCK);
      }
    }
  }

  @Override
  public void close() {
    logged.close();
    present.close();
    files.close();
  }
}
