package io.intarsia.store.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class UrgentLoadsTest {
  @Test
  void aCopyWaitsForTheVmOrItsTimeout() throws InterruptedException {
    UrgentLoads urgent = new UrgentLoads();
    urgent.begin();
    Thread copy = Thread.ofPlatform().daemon().start(() -> urgent.await(Duration.ofHours(1)));
    urgent.await(Duration.ofMillis(1));
    assertThat(copy.join(Duration.ofMillis(50))).isFalse();
    urgent.end();
    assertThat(copy.join(Duration.ofMinutes(1))).isTrue();
  }
}
