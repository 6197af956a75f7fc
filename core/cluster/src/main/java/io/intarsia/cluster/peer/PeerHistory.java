package io.intarsia.cluster.peer;

import java.util.concurrent.TimeUnit;

/**
 * How a peer answered so far. Times are nanoseconds of one clock that never goes back.
 *
 * @param meanNanos how long 1 MiB takes, newer answers count more; 0 as long as there was none
 * @param deviationNanos how far answers are from the mean, on average
 * @param underWay requests that it has not answered yet
 * @param failures in a row
 * @param restsUntil it is not asked before; only valid if it was busy or failed last
 */
public record PeerHistory(
    long meanNanos,
    long deviationNanos,
    int underWay,
    int failures,
    boolean resting,
    long restsUntil) {

  /** Of a peer that was never asked. */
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

  /** A request was sent. */
  public PeerHistory asked() {
    return new PeerHistory(meanNanos, deviationNanos, underWay + 1, failures, resting, restsUntil);
  }

  /** It gave a range of so many bytes. */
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

  /** It said that it has too much to do. */
  public PeerHistory busy(long now) {
    return new PeerHistory(meanNanos, deviationNanos, fewer(), 0, true, now + BUSY_BACKOFF_NANOS);
  }

  /** It could not be reached, or gave up, or sent wrong bytes. */
  public PeerHistory failed(long now) {
    long rest = FAILURE_BACKOFF_NANOS << Math.min(failures, MAX_DOUBLINGS);
    return new PeerHistory(meanNanos, deviationNanos, fewer(), failures + 1, true, now + rest);
  }

  /** It does not have the range, or nobody waits for it any more. */
  public PeerHistory dropped() {
    return new PeerHistory(meanNanos, deviationNanos, fewer(), failures, resting, restsUntil);
  }

  /** Whether it can be asked now. */
  public boolean isReady(long now) {
    return underWay < MAX_IN_FLIGHT && !(resting && restsUntil - now > 0);
  }

  /** Whether it can be asked if all others have as much to do. */
  boolean takesMore(long now) {
    return underWay < Peers.UPLOADS && !(resting && restsUntil - now > 0);
  }

  /** Whether it failed last and still rests. */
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

  /** Of 1 MiB. Each request costs some time, whatever its size. */
  private static double parts(int length) {
    return (length + REQUEST_BYTES) / (double) (1 << 20);
  }

  private int fewer() {
    return Math.max(0, underWay - 1);
  }
}
