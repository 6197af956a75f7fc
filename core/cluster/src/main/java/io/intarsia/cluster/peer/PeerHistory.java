package io.intarsia.cluster.peer;

import java.util.concurrent.TimeUnit;

/**
 * A peer's response statistics. Times are nanoseconds on a monotonic clock.
 *
 * @param meanNanos the moving average of the time per MiB; 0 before the first answer
 * @param deviationNanos the mean deviation
 * @param underWay requests in flight
 * @param failures consecutive failures
 * @param restsUntil the end of the backoff; valid only after a busy reply or a failure
 */
public record PeerHistory(
    long meanNanos,
    long deviationNanos,
    int underWay,
    int failures,
    boolean resting,
    long restsUntil) {

  public static final PeerHistory NONE = new PeerHistory(0, 0, 0, 0, false, 0);

  private static final int MAX_IN_FLIGHT = 3;
  private static final long BUSY_BACKOFF_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long FAILURE_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int MAX_DOUBLINGS = 5;
  private static final int WEIGHT = 8;

  private static final long MIN_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
  private static final long INITIAL_TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long MAX_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int REQUEST_BYTES = 128 << 10;
  private static final int DEVIATIONS = 4;

  public PeerHistory asked() {
    return new PeerHistory(meanNanos, deviationNanos, underWay + 1, failures, resting, restsUntil);
  }

  public PeerHistory answered(long tookNanos, int length) {
    long took = (long) (tookNanos / parts(length)) + 1;
    if (meanNanos == 0) {
      return new PeerHistory(took, took / 2, fewer(), 0, false, 0);
    }
    long off = took - meanNanos;
    return new PeerHistory(
        meanNanos + off / WEIGHT,
        deviationNanos + (Math.abs(off) - deviationNanos) / WEIGHT,
        fewer(),
        0,
        false,
        0);
  }

  public PeerHistory busy(long now) {
    return new PeerHistory(meanNanos, deviationNanos, fewer(), 0, true, now + BUSY_BACKOFF_NANOS);
  }

  /** It could not be reached, or gave up, or sent wrong bytes. */
  public PeerHistory failed(long now) {
    long rest = FAILURE_BACKOFF_NANOS << Math.min(failures, MAX_DOUBLINGS);
    return new PeerHistory(meanNanos, deviationNanos, fewer(), failures + 1, true, now + rest);
  }

  /** The peer lacks the range, or the request was abandoned. */
  public PeerHistory dropped() {
    return new PeerHistory(meanNanos, deviationNanos, fewer(), failures, resting, restsUntil);
  }

  /** Whether it can be asked now. */
  public boolean isReady(long now) {
    return underWay < MAX_IN_FLIGHT && !(resting && restsUntil - now > 0);
  }

  /** Whether it can be asked when all other peers are equally loaded. */
  boolean takesMore(long now) {
    return underWay < Peers.UPLOADS && !(resting && restsUntil - now > 0);
  }

  /** Whether it is backing off after a failure. */
  public boolean isFailing(long now) {
    return failures > 0 && resting && restsUntil - now > 0;
  }

  /** After so long without an answer, another peer is asked as well. */
  public long timeoutNanos(int length) {
    return meanNanos == 0
        ? INITIAL_TIMEOUT_NANOS
        : Math.clamp(
            (long) ((meanNanos + DEVIATIONS * deviationNanos) * parts(length)),
            MIN_TIMEOUT_NANOS,
            MAX_TIMEOUT_NANOS);
  }

  /** When an answer can be expected, to compare peers by it. */
  long expectedNanos() {
    return meanNanos * (underWay + 1);
  }

  /** The cost of a request in MiB, including a fixed overhead. */
  private static double parts(int length) {
    return (length + REQUEST_BYTES) / (double) (1 << 20);
  }

  private int fewer() {
    return Math.max(0, underWay - 1);
  }
}
