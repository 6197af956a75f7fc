package io.intarsia.store.insert;

import io.intarsia.bytes.RecentlyUsed;
import io.intarsia.store.FrameId;
import java.util.ArrayDeque;

/**
 * Decides which frames of old chunks are used as bases. Writing and reading a new chunk after a
 * base decompresses the frame of that base too. So such a frame has to serve an eighth of a frame
 * of new chunks. Long files are accepted on credit as long as earlier ones paid off: in a database,
 * single pages may have changed. For one thread.
 */
public final class BaseChoice {
  private static final int SERVED_PART = 8;

  /** Frames of which it is remembered how much they would have served. */
  private static final int MAX_FRAMES = 64;

  /** A frame of new chunks is mostly compressed after chunks of so many others. */
  private static final int MAX_AT_HAND = 4;

  /** Frames that may be read for less than that, as long as others make up for them. */
  private static final int CREDIT = 8;

  private final int leastServed;
  private final RecentlyUsed<FrameId, Long> served = new RecentlyUsed<>(MAX_FRAMES);
  private final ArrayDeque<FrameId> atHand = new ArrayDeque<>();

  /** Bytes that frames still have to serve of those that they promised. */
  private long owed;

  /**
   * @param frameSize of the store, in bytes
   */
  public BaseChoice(int frameSize) {
    this.leastServed = frameSize / SERVED_PART;
  }

  /**
   * Whether a frame is worth being read for a chunk.
   *
   * @param length of the chunk
   * @param run bytes from the chunk on that probably resemble what follows in the frame; counted as
   *     long as this was mostly right before
   */
  public boolean isWorth(FrameId frame, int length, long run) {
    if (atHand.remove(frame)) {
      atHand.addLast(frame);
      owed = Math.max(0, owed - length);
      return true;
    }
    Long before = served.known(frame);
    long bytes = length + (before == null ? 0 : before);
    boolean isPromised = run >= leastServed && owed < (long) CREDIT * leastServed;
    if (bytes < leastServed && !isPromised) {
      served.put(frame, bytes);
      return false;
    }
    if (bytes < leastServed) {
      owed += leastServed - length;
    }
    served.forget(frame);
    atHand.addLast(frame);
    if (atHand.size() > MAX_AT_HAND) {
      atHand.removeFirst();
    }
    return true;
  }
}
