package io.intarsia.store.read;

import io.intarsia.store.FrameId;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Objects;

/**
 * The decompressed frames of disk copies. Frames that have been read completely are evicted first.
 * Their pages are reused, or the whole disk would pass through the old generation. Thread-safe.
 */
final class CopyFrames {
  private static final int PAGE_BYTES = 16 << 10;

  /** Completely read frames may keep 1/n of the space, for a second copy that follows closely. */
  private static final int FINISHED_DIVISOR = 8;

  private final long maxPages;
  private final LinkedHashMap<FrameId, Frame> pending = new LinkedHashMap<>(64, 0.75f, true);
  private final LinkedHashMap<FrameId, Frame> finished = new LinkedHashMap<>(64, 0.75f, true);
  private final ArrayDeque<byte[]> free = new ArrayDeque<>();
  private long usedPages;
  private long finishedPages;

  private static final class Frame {
    final byte[][] pages;
    long unreadBytes;

    Frame(int length) {
      pages = new byte[Math.ceilDiv(length, PAGE_BYTES)][];
      unreadBytes = length;
    }
  }

  CopyFrames(long maxBytes) {
    this.maxPages = maxBytes / PAGE_BYTES;
  }

  synchronized boolean has(FrameId id) {
    return pending.get(id) != null || finished.get(id) != null;
  }

  /** Fills the rest of a buffer from an offset in a frame; false on a miss. The position stays. */
  synchronized boolean read(FrameId id, int from, ByteBuffer into) {
    Frame frame = pending.containsKey(id) ? pending.get(id) : finished.get(id);
    if (frame == null) {
      return false;
    }
    Objects.checkFromIndexSize(from, into.remaining(), id.plainLength());
    for (int done = 0; done < into.remaining(); ) {
      int at = from + done;
      int count = Math.min(into.remaining() - done, PAGE_BYTES - at % PAGE_BYTES);
      into.put(into.position() + done, frame.pages[at / PAGE_BYTES], at % PAGE_BYTES, count);
      done += count;
    }
    countRead(id, frame, into.remaining());
    return true;
  }

  /** Copies a frame that is not here, and of which {@code readBytes} have been used already. */
  synchronized void put(FrameId id, byte[] plain, int readBytes) {
    Frame frame = new Frame(id.plainLength());
    while (finishedPages > maxPages / FINISHED_DIVISOR
        || (usedPages > 0 && usedPages + frame.pages.length > maxPages)) {
      evict();
    }
    for (int i = 0; i < frame.pages.length; i++) {
      int at = i * PAGE_BYTES;
      frame.pages[i] = free.isEmpty() ? new byte[PAGE_BYTES] : free.removeLast();
      System.arraycopy(plain, at, frame.pages[i], 0, Math.min(PAGE_BYTES, id.plainLength() - at));
    }
    pending.put(id, frame);
    usedPages += frame.pages.length;
    countRead(id, frame, readBytes);
  }

  private void countRead(FrameId id, Frame frame, int bytes) {
    frame.unreadBytes -= bytes;
    if (frame.unreadBytes <= 0 && pending.remove(id) != null) {
      finished.put(id, frame);
      finishedPages += frame.pages.length;
    }
  }

  private void evict() {
    boolean isFinished = !finished.isEmpty();
    byte[][] pages = (isFinished ? finished : pending).pollFirstEntry().getValue().pages;
    finishedPages -= isFinished ? pages.length : 0;
    usedPages -= pages.length;
    Collections.addAll(free, pages);
  }

  synchronized void clear() {
    pending.clear();
    finished.clear();
    free.clear();
    usedPages = 0;
    finishedPages = 0;
  }
}
