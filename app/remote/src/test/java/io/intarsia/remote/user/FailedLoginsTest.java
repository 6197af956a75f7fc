package io.intarsia.remote.user;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.intarsia.remote.account.TryLaterException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class FailedLoginsTest {
  private final AtomicLong clock = new AtomicLong();
  private final FailedLogins failures = new FailedLogins(clock::get);

  private void pass(long seconds) {
    clock.addAndGet(TimeUnit.SECONDS.toNanos(seconds));
  }

  /** Somebody who tries all the time gets one try a minute, and the user soon gets in again. */
  @Test
  void waitsGrowUpToAMinute() throws Exception {
    int tries = 0;
    for (int second = 0; second < 3600; second++) {
      try {
        failures.require("anna");
        failures.add("anna");
        tries++;
      } catch (TryLaterException e) {
        // waits
      }
      pass(1);
    }
    assertThat(tries).isBetween(60, 75);
    assertThatThrownBy(() -> failures.require("anna")).hasMessageContaining("try again in");
    failures.require("berta");
    pass(60);
    failures.require("anna");
  }

  @Test
  void theRightPasswordEndsTheWait() throws Exception {
    for (int i = 0; i < 10; i++) {
      failures.add("anna");
    }
    failures.forget("anna");
    failures.add("anna");
    failures.require("anna");
  }
}
