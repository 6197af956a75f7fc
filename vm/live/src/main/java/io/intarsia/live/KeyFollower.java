package io.intarsia.live;

import io.intarsia.bytes.debug.DebugLog;
import io.intarsia.bytes.work.Waits;
import io.intarsia.store.crypt.KeyRing;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Moves the open live images of an encrypted store to each new data key. Thread-safe. */
final class KeyFollower {
  private static final Duration POLL = Duration.ofSeconds(1);

  private final Collection<OpenImage> images;

  /** A stalled write delays the switch of its own disk only. */
  private final Set<OpenImage> switching = ConcurrentHashMap.newKeySet();

  private boolean isRunning;

  /**
   * @param images a concurrent view, which may include closed ones
   */
  KeyFollower(Collection<OpenImage> images) {
    this.images = images;
  }

  /** Call after adding an image. Polls until all are closed. */
  synchronized void start(KeyRing keys) {
    if (!isRunning) {
      isRunning = true;
      Thread.ofPlatform()
          .daemon()
          .name("key-follower")
          .start(() -> Waits.untilInterrupted(() -> run(keys)));
    }
  }

  private synchronized List<OpenImage> openOrStop() {
    List<OpenImage> open = images.stream().filter(image -> !image.isClosed()).toList();
    isRunning = !open.isEmpty();
    return open;
  }

  private void run(KeyRing keys) throws InterruptedException {
    while (true) {
      Thread.sleep(POLL);
      List<OpenImage> open = openOrStop();
      if (open.isEmpty()) {
        return;
      }
      try {
        int epoch = keys.epochNow();
        for (OpenImage image : open) {
          if (image.disk().epoch() < epoch && switching.add(image)) {
            Thread.ofVirtual().name("key-switch").start(() -> follow(image));
          }
        }
      } catch (IOException | RuntimeException e) {
        DebugLog.retry("cannot look for a new data key", e);
      }
    }
  }

  private void follow(OpenImage image) {
    try {
      image.followRotation();
    } catch (IOException e) {
      DebugLog.retry("cannot move a live image to the new data key", e);
    } finally {
      switching.remove(image);
    }
  }
}
