package io.intarsia.live.overlay;

import static io.intarsia.live.overlay.Layer.BLOCK;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Reads back what was written to a disk. It never reads the base, so it needs no store. */
public record WrittenReader(LayeredDisk disk) {
  /** A shorter range is not searched for holes. */
  private static final int MIN_SEARCHED_BYTES = 64 << 10;

  /** The first written extent in a range of whole blocks; null if there is none. */
  public @Nullable WrittenExtent next(long offset, long end, int maxBytes) throws IOException {
    WrittenExtent[] found = new WrittenExtent[1];
    disk.betweenCuts(
        view -> found[0] = next(view, offset, end, Math.ceilDiv(maxBytes, BLOCK) * BLOCK));
    return found[0];
  }

  /** The {@link WrittenExtent#layer} that an extent would have now. */
  public int lastWrittenLayer() throws IOException {
    int[] found = new int[1];
    disk.betweenCuts(view -> found[0] = view.lastWrittenLayer());
    return found[0];
  }

  private @Nullable WrittenExtent next(LayerStack view, long offset, long end, int maxBytes)
      throws IOException {
    long from = view.nextWritten(offset, end);
    if (from >= end) {
      return null;
    }
    long to = view.endOfWritten(from, end);
    if (to - from > MIN_SEARCHED_BYTES) {
      long data = view.seek(true, from, to);
      long zeros = (data == to ? to : data / BLOCK * BLOCK) - from;
      if (zeros > 0) {
        return new WrittenExtent(from, zeros, null, view.lastWrittenLayer(), view.top().epoch());
      }
      long hole = view.seek(false, from, Math.min(to, from + maxBytes));
      to = Math.min(to, Math.max(from + BLOCK, Math.ceilDiv(hole, BLOCK) * BLOCK));
    }
    byte[] bytes = new byte[(int) Math.min(to - from, maxBytes)];
    try (BlockLocks.Claim _ = disk.claim(from, bytes.length)) {
      view.read(from, bytes, 0, bytes.length);
    }
    return new WrittenExtent(
        from, bytes.length, bytes, view.lastWrittenLayer(), view.top().epoch());
  }
}
