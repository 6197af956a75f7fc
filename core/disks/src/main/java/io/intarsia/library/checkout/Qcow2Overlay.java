package io.intarsia.library.checkout;

import io.intarsia.bytes.RangeList;
import io.intarsia.formats.image.mapped.ImageFileWriter;
import io.intarsia.formats.image.qcow2.Qcow2StreamWriter;
import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.manifest.MapDifference;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Threads;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.read.FrameWindow;
import io.intarsia.store.read.FrameWork;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes an uncompressed qcow2 overlay. The block maps show which clusters differ, so these are
 * allocated first, in disk order, and then filled frame by frame.
 */
final class Qcow2Overlay {
  /** Bytes of the disk whose differences are in memory. */
  private static final long STEP = 64 * BlockMap.SEGMENT_BYTES;

  /** The largest disk with fine clusters. QEMU keeps 8 bytes in memory for each of them. */
  private static final long MAX_FINE_DISK_BYTES = 1L << 40;

  private final ChunkReader reader;
  private final BlockMap map;
  private final MapDifference difference;
  private final int clusterBytes;
  private final Qcow2StreamWriter writer;
  private final FrameWindow window;
  private final Progress progress;
  private RangeList changed = new RangeList();

  /** The disk offset up to which clusters are in the image's tables. */
  private long mapped;

  /** The file offset of the last allocated cluster. */
  private long allocated;

  /** Changed bytes that no piece covers and that progress has not counted yet. */
  private long zeroBytes;

  Qcow2Overlay(
      ChunkReader reader,
      BlockMap map,
      BlockMap backingMap,
      CheckOutRequest request,
      Qcow2StreamWriter.@Nullable Backing backing,
      NewFile file,
      Progress progress)
      throws IOException {
    Qcow2Options options = request.qcow2();
    boolean fine = options != null && options.fine() && map.diskSize() <= MAX_FINE_DISK_BYTES;
    this.reader = reader;
    this.map = map;
    this.difference = new MapDifference(map, backingMap);
    this.progress = progress;
    this.clusterBytes =
        fine ? Qcow2StreamWriter.FINE_CLUSTER_BYTES : Qcow2StreamWriter.CLUSTER_BYTES;
    ImageFileWriter out = new ImageFileWriter(file.channel(), 0);
    this.window =
        new FrameWindow(
            (place, bytes, offset, length) -> out.put(bytes, offset, length, place),
            request.verify(),
            progress::advance);
    this.writer =
        Qcow2StreamWriter.create(
            file.channel(),
            map.diskSize(),
            clusterBytes,
            Qcow2StreamWriter.Compression.NONE,
            backing);
  }

  /** Returns the number of disk bytes in the image; {@code begin} first receives the total. */
  long write(LongConsumer begin) throws IOException {
    ExecutorService threads = Threads.start("check-out");
    try {
      long written = 0;
      long end = 0;
      do {
        boolean isFirst = end == 0;
        for (; end < map.diskSize() && window.pieces() < FrameWindow.MAX_PIECES; end += STEP) {
          written += allocate(end);
        }
        if (isFirst) {
          begin.accept(written + changedBytes(end));
        }
        progress.advance(zeroBytes);
        zeroBytes = 0;
        window.write(reader, threads);
      } while (end < map.diskSize());
      writer.finish();
      return written;
    } finally {
      threads.shutdownNow();
    }
  }

  /** The clusters of a step that may differ; the last one ends with the disk. */
  private RangeList changed(long start) throws IOException {
    return difference.ranges(start, start + STEP).widened(clusterBytes).slice(0, map.diskSize());
  }

  private long changedBytes(long from) throws IOException {
    long bytes = 0;
    for (long start = from; start < map.diskSize(); start += STEP) {
      bytes += changed(start).bytes();
    }
    return bytes;
  }

  /**
   * Maps the changed clusters of a step, adds their pieces to the window and returns their size.
   */
  private long allocate(long start) throws IOException {
    changed = changed(start);
    zeroBytes += changed.bytes();
    map.visitChunks(changed, this::add);
    mapZeros(start + STEP);
    return changed.bytes();
  }

  /** Adds a piece, split where a table lies between its clusters in the file. */
  private void add(long disk, Fingerprint chunk, int from, int length) throws IOException {
    Place place = DiskWriter.locate(reader, chunk, (long) from + length);
    for (int done = 0; done < length; ) {
      long inFile = fileOffset(disk + done);
      long count = clusterBytes - (disk + done) % clusterBytes;
      while (done + count < length && fileOffset(disk + done + count) == inFile + count) {
        count += clusterBytes;
      }
      int part = (int) Math.min(count, length - done);
      window.add(
          place.frame(),
          new FrameWork.Piece(inFile, chunk, place.offset(), place.length(), from + done, part));
      done += part;
    }
    zeroBytes -= length;
  }

  /** Allocates the cluster if it is new. Disk offsets must not decrease. */
  private long fileOffset(long disk) throws IOException {
    long start = disk - disk % clusterBytes;
    if (start >= mapped) {
      mapZeros(start);
      allocated = writer.reserve(start / clusterBytes);
      mapped = start + clusterBytes;
    }
    return allocated + disk - start;
  }

  /** Changed clusters without a piece are zeros, which must hide the backing file. */
  private void mapZeros(long end) throws IOException {
    for (long at = changed.next(mapped, end); at < end; at = changed.next(at + clusterBytes, end)) {
      writer.zero(at / clusterBytes);
    }
    mapped = end;
  }
}
