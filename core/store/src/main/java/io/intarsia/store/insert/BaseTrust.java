package io.intarsia.store.insert;

/**
 * Decides from past results whether new chunks are compressed after bases. After frames that gained
 * nothing, chunks go without bases for a while; then one frame is tried again. So an image whose
 * files have old names and new contents costs little more than one that resembles nothing.
 * Thread-safe.
 */
final class BaseTrust {
  /** Frames in a row without gain before a pause. */
  private static final int MAX_MISSES = 2;

  private static final int FIRST_PAUSE = 4;
  private static final int MAX_PAUSE = 128;

  private final long frameSize;
  private int failures;
  private long nextPause;

  /** Bytes that go without bases from here on. */
  private long pause;

  /** Bytes that are tried then, before it is known how that turned out. */
  private long trial;

  /**
   * @param frameSize of the store, in bytes
   */
  BaseTrust(int frameSize) {
    this.frameSize = frameSize;
    this.nextPause = FIRST_PAUSE * this.frameSize;
  }

  /** Whether a new chunk of that length is to be compressed after another one. */
  synchronized boolean allows(int length) {
    if (failures < MAX_MISSES) {
      return true;
    }
    if (pause > 0) {
      pause -= length;
      return false;
    }
    trial -= length;
    return trial >= 0;
  }

  /** A frame was compressed after its bases. */
  synchronized void turnedOut(boolean well) {
    if (well) {
      failures = 0;
      nextPause = FIRST_PAUSE * frameSize;
      pause = 0;
    } else if (++failures >= MAX_MISSES && pause <= 0) {
      pause = nextPause;
      nextPause = Math.min(2 * nextPause, MAX_PAUSE * frameSize);
      // a frame is compressed when the next chunk has no room in it
      trial = 2 * frameSize;
    }
  }
}
