package io.intarsia.library.checkin;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class MachineImageTest {
  @Test
  void theCacheLeavesTheSmallestHeapToTheCheckIn() {
    assertThat(MachineImage.cacheBytes(128 << 20)).isLessThanOrEqualTo(1 << 20);
    assertThat(MachineImage.cacheBytes(420 << 20)).isEqualTo(48 << 20);
  }
}
