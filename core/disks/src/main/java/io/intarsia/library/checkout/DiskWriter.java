package io.intarsia.library.checkout;

import io.intarsia.library.manifest.BlockMap;
import io.intarsia.library.progress.Progress;
import io.intarsia.library.workspace.Threads;
import io.intarsia.store.ChunkReader;
import io.intarsia.store.Place;
import io.intarsia.store.chunk.Fingerprint;
import io.intarsia.store.error.InvalidObjectException;
import io.intarsia.store.read.FrameWindow;
import io.intarsia.store.read.FrameWork;
import java.io.IOException;
import java.util.concurrent.ExecutorService;
import java.util.function.LongConsumer;

/**
 * Writes a stored disk to a sink. The block map is processed in windows, and each frame is read and
 * decompressed once per window. The next window is filled while the previous one is written.
 */
final class DiskWriter {
  private static final int ZEROS_BYTES = 1 << 20;

  private final ReadingSession session;
  private final int piecesPerWindow;
  private final BlockMap map;
  private final DiskSink sink;
  private final FrameWindow window;
  private final Progress progress;
  private long position;
  private long writtenBytes;
  private boolean begun;

  DiskWriter(
      ReadingSession session, BlockMap map, DiskSink sink, boolean verify, Progress progress) {
    this(session, FrameWindow.MAX_PIECES, map, sink, verify, progress);
  }

  DiskWriter(
      ReadingSession session,
      int piecesPerWindow,
      BlockMap map,
      DiskSink sink,
      boolean verify,
      Progress progress) {
    this.session = session;
    this.piecesPerWindow = piecesPerWindow;
    this.map = map;
    this.sink = sink;
    this.progress = progress;
    this.window = new FrameWindow(sink, verify, progress::advance);
  }

  /** Writes the disk and returns the data bytes written; {@code begin} first receives the total. */
  long write(LongConsumer begin) throws IOException {
    if (sink.wantsZeros()) {
      begun = true;
      begin.accept(map.diskSize());
    }
    ExecutorService threads = Threads.start("check-out");
    try {
      long step = BlockMap.SEGMENT_BYTES;
      long pos = map.nextStored(0);
      while (pos < map.diskSize()) {
        window.awaitRoom(piecesPerWindow);
        map.visitChunks(pos, pos + 1, this::add);
        if (window.pieces() >= piecesPerWindow) {
          reportTotal(begin, pos - pos % step + step);
          window.start(session.reader(), threads);
          if (session.isDue()) {
            window.await();
            session.renewNow();
          }
        }
        pos = map.nextStored(pos - pos % step + step);
      }
      reportTotal(begin, map.diskSize());
      window.write(session.reader(), threads);
      zeros(map.diskSize());
    } finally {
      window.cancel();
      threads.shutdownNow();
    }
    return writtenBytes;
  }

  /** Finds a chunk of which a block map uses the bytes up to {@code end}. */
  static Place locate(ChunkReader reader, Fingerprint chunk, long end) throws IOException {
    Place place = reader.require(chunk);
    if (end > place.length()) {
      throw new InvalidObjectException(
          "a block map refers to bytes past the end of chunk " + chunk);
    }
    return place;
  }

  private void add(long disk, Fingerprint chunk, int from, int length) throws IOException {
    Place place = locate(session.reader(), chunk, (long) from + length);
    window.add(
        place.frame(),
        new FrameWork.Piece(disk, chunk, place.offset(), place.length(), from, length));
    writtenBytes += length;
    zeros(disk);
    position = disk + length;
  }

  /** Writes zeros from where the last piece ended, for sinks that need them. */
  private void zeros(long to) throws IOException {
    if (sink.wantsZeros() && position < to) {
      byte[] zeros = new byte[(int) Math.min(ZEROS_BYTES, to - position)];
      for (long pos = position; pos < to; pos += zeros.length) {
        int length = (int) Math.min(zeros.length, to - pos);
        sink.write(pos, zeros, 0, length);
        progress.advance(length);
      }
    }
  }

  /** Reports the total once. Most disks fit into one window, so their map is read only once. */
  private void reportTotal(LongConsumer begin, long unread) throws IOException {
    if (!begun) {
      begun = true;
      long rest = unread < map.diskSize() ? map.mappedBytes(unread, map.diskSize()) : 0;
      begin.accept(writtenBytes + rest);
    }
  }
}
