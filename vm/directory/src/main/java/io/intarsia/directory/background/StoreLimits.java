package io.intarsia.directory.background;

import java.time.Duration;

/**
 * When a file that is written continuously gets stored.
 *
 * @param large how long a new file, or a large change, may wait
 * @param small how long a small change may wait
 * @param bytes the pending data that is stored within seconds
 */
public record StoreLimits(Duration large, Duration small, long bytes) {
  /** Small changes wait for more than a day, so that a nightly mirror stores them instead. */
  public static final StoreLimits DEFAULT =
      new StoreLimits(Duration.ofMinutes(5), Duration.ofHours(36), 8L << 30);

  public StoreLimits after(Duration time) {
    return new StoreLimits(time, time, bytes);
  }

  public StoreLimits over(long pendingBytes) {
    return new StoreLimits(large, small, pendingBytes);
  }
}
