package io.intarsia.live;

import io.intarsia.bytes.ByteSource;
import io.intarsia.bytes.ForwardingSource;
import io.intarsia.bytes.IoAction;
import io.intarsia.bytes.MemorySource;
import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.library.LibraryServices;
import io.intarsia.library.live.LiveRecord;
import io.intarsia.library.view.OpenDisk;
import io.intarsia.live.overlay.LayerKeys;
import io.intarsia.live.overlay.LayeredDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * The base of a mirror's live image, which a background thread copies into a local layer. The
 * mirrored store does not know this reader, and may free the base. Thread-safe.
 */
final class BaseCopy extends ForwardingSource {
  private static final int BLOCK = 4096;
  private static final int WINDOW_BYTES = 1 << 20;
  private static final long FLUSH_BYTES = 64 << 20;
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
  private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

  private final LayeredDisk copy;
  private final BaseCopyFiles files;
  private final CountDownLatch closed = new CountDownLatch(1);

  private BaseCopy(LayeredDisk copy, BaseCopyFiles files) {
    super(copy);
    this.copy = copy;
    this.files = files;
  }

  /** Opens the base of a live image that the caller has locked, through its copy if it has one. */
  static ByteSource open(LibraryServices library, LiveRecord live, BaseCopyFiles files)
      throws IOException {
    if (!files.exists()) {
      return OpenDisk.forVm(OpenImage.base(library, live));
    }
    LayerKeys keys = OpenImage.keys(library, live);
    if (files.isComplete()) {
      ByteSource nothing = new MemorySource(live.name(), new byte[0]);
      return LayeredDisk.open(files.layers(), 0, nothing, keys, false);
    }
    ByteSource mirrored = OpenDisk.forVm(OpenImage.base(library, live));
    BaseCopy base = new BaseCopy(LayeredDisk.open(files.layers(), 0, mirrored, keys, false), files);
    Thread.ofPlatform()
        .daemon()
        .name("base-copy")
        .start(() -> Waits.untilInterrupted(() -> base.run(library, live)));
    return base;
  }

  private void run(LibraryServices library, LiveRecord live) throws InterruptedException {
    Duration pause = Duration.ZERO;
    while (!files.isComplete() && !closed.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
      pause = RETRY_INTERVAL;
      try {
        if (!files.mayBegin()) {
          pause = POLL_INTERVAL;
          continue;
        }
        try (ByteSource mirrored = OpenImage.base(library, live)) {
          copyRest(mirrored);
        }
      } catch (IOException | RuntimeException e) {
        DebugLog.retry("cannot copy the base of a live image from its mirror", e);
      }
    }
  }

  private void copyRest(ByteSource mirrored) throws IOException {
    long size = mirrored.size();
    long at = Math.clamp(files.copiedBytes(), 0, size) / BLOCK * BLOCK;
    long neededBytes = 0;
    for (long end = at, data; end < size && (data = mirrored.nextData(end)) < size; ) {
      end = mirrored.nextHole(data);
      neededBytes += end - data;
    }
    while (at < size && hasRoom(neededBytes)) {
      unlessClosed(copy::followRotation);
      for (long first = neededBytes; at < size && first - neededBytes < FLUSH_BYTES; ) {
        long data = mirrored.nextData(at);
        long holeStart = at;
        long start = data >= size ? size : data / BLOCK * BLOCK;
        long limit = Math.min(size, start + WINDOW_BYTES);
        long hole = data >= size ? size : mirrored.seek(false, data, limit);
        at = Math.min(size, Math.ceilDiv(hole, BLOCK) * BLOCK);
        byte[] bytes = mirrored.read(start, (int) (at - start));
        unlessClosed(() -> {
          copy.zero(holeStart, start - holeStart);
          copy.write(start, bytes, 0, bytes.length);
        });
        neededBytes -= bytes.length;
      }
      long copied = at;
      unlessClosed(() -> {
        copy.flush();
        files.setCopiedBytes(copied);
      });
    }
    if (at == size) {
      unlessClosed(files::setComplete);
    }
  }

  private boolean hasRoom(long bytes) throws IOException {
    boolean fits = BaseCopyFiles.fits(bytes, files.directory());
    unlessClosed(() -> files.setLacksSpace(!fits));
    return fits;
  }

  /** Closing waits for a write, but not for a read, which can take as long as an outage. */
  private synchronized void unlessClosed(IoAction change) throws IOException {
    if (closed.getCount() == 0) {
      throw new IOException("the live image was closed");
    }
    change.run();
  }

  @Override
  public void read(long offset, byte[] target, int targetOffset, int length) throws IOException {
    copy.read(offset, target, targetOffset, length);
  }

  @Override
  public void read(long offset, ByteBuffer target) throws IOException {
    copy.read(offset, target);
  }

  @Override
  public long seek(boolean data, long offset, long end) throws IOException {
    return copy.seek(data, offset, end);
  }

  @Override
  public synchronized void close() throws IOException {
    closed.countDown();
    copy.close();
  }
}
