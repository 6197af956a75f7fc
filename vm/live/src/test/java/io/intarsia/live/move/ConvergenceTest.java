package io.intarsia.live.move;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A VM rewrites a log in simulated time, while its owner commits. */
class ConvergenceTest {
  private static final int MIB = 1 << 20;
  private static final int WRITE_BYTES = 256 << 10;
  private static final Duration HOLD = Duration.ofSeconds(4);

  private final WriteThrottle throttle = new WriteThrottle();
  private final Convergence convergence = new Convergence(List.of(throttle), HOLD.dividedBy(3));
  private long nowNanos = System.nanoTime();

  /** Takes rates in MiB/s, and returns the time of the commit during which requests are held. */
  private Duration lastCommit(double vmRate, double bucketRate, double logMib, double overhead) {
    double dirtyMib = logMib;
    for (long endNanos = nowNanos; ; ) {
      Duration commit = seconds(overhead + dirtyMib / bucketRate);
      endNanos += commit.toNanos();
      dirtyMib = 0;
      while (nowNanos < endNanos) {
        long nextNanos = nowNanos + seconds(WRITE_BYTES / vmRate / MIB).toNanos();
        nowNanos = Math.max(nextNanos, throttle.charge(WRITE_BYTES, nowNanos));
        dirtyMib = Math.min(logMib, dirtyMib + (double) WRITE_BYTES / MIB);
      }
      if (convergence.isReachedAfter(commit)) {
        return seconds(overhead + dirtyMib / bucketRate);
      }
    }
  }

  private static Duration seconds(double seconds) {
    return Duration.ofNanos((long) (seconds * 1e9));
  }

  @ParameterizedTest
  @CsvSource({"1, 0.5, 12", "100, 50, 1200", "45, 50, 10000", "500, 5, 1000"})
  void slowsAVmThatTheBucketCannotCatchUpWith(double vmRate, double bucketRate, double logMib) {
    assertThat(lastCommit(vmRate, bucketRate, logMib, 0.3)).isLessThan(HOLD);
    assertThat(convergence.isSlowing()).isTrue();
  }

  @Test
  void leavesAloneAVmWhoseCommitsShrink() {
    assertThat(lastCommit(10, 50, 10_000, 0.5)).isLessThan(HOLD);
    assertThat(convergence.isSlowing()).isFalse();
  }

  @Test
  void leavesAloneAQuietVmWhoseCommitsAreSlow() {
    lastCommit(0.01, 50, 100, 9);
    assertThat(convergence.isSlowing()).isFalse();
  }

  @Test
  void noWriteWaitsLongOrAfterTheHandOver() {
    throttle.limit(1);
    for (int i = 0; i < 3; i++) {
      assertThat(throttle.charge(MIB, nowNanos) - nowNanos).isEqualTo(seconds(5).toNanos());
    }
    throttle.lift();
    long later = System.nanoTime();
    assertThat(throttle.charge(MIB, later)).isEqualTo(later);
  }
}
